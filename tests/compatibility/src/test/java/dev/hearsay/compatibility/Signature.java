package dev.hearsay.compatibility;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.RecordComponentVisitor;
import org.objectweb.asm.commons.ClassRemapper;
import org.objectweb.asm.commons.Remapper;

/**
 * What a class shows to those who compile against it, as a class file: its public and protected members that are not
 * deprecated, without code. Compilers and tools read it as they read the class itself.
 */
final class Signature extends ClassRemapper {
    private static final int VISIBLE = Opcodes.ACC_PUBLIC | Opcodes.ACC_PROTECTED;
    private static final int API = Opcodes.ASM9;

    private final Names mentioned;
    private final List<Runnable> nested = new ArrayList<>();
    private boolean constructors;
    private boolean visibleConstructors;

    private Signature(ClassVisitor writer, Names mentioned) {
        super(API, writer, mentioned);
        this.mentioned = mentioned;
    }

    /** The signature of a compiled class. */
    static byte[] of(byte[] classFile) {
        // A writer of its own, not one for the reader: that would copy the constants of what is left out.
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(classFile)
                .accept(new Signature(writer, new Names()), ClassReader.SKIP_CODE | ClassReader.SKIP_DEBUG);
        return writer.toByteArray();
    }

    /** Chooses among the members of a class. */
    interface MemberFilter {
        /** Takes the member's descriptor and its generic signature together, as {@code types}. */
        boolean keeps(int access, String name, String types);
    }

    /** A signature with only some of its members. */
    static byte[] only(byte[] signature, MemberFilter filter) {
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(signature)
                .accept(
                        new ClassVisitor(API, writer) {
                            @Override
                            public @Nullable FieldVisitor visitField(
                                    int access,
                                    String name,
                                    String type,
                                    @Nullable String generic,
                                    @Nullable Object value) {
                                return filter.keeps(access, name, type + generic)
                                        ? super.visitField(access, name, type, generic, value)
                                        : null;
                            }

                            @Override
                            public @Nullable MethodVisitor visitMethod(
                                    int access,
                                    String name,
                                    String type,
                                    @Nullable String generic,
                                    String @Nullable [] thrown) {
                                return filter.keeps(access, name, type + generic)
                                        ? super.visitMethod(access, name, type, generic, thrown)
                                        : null;
                            }
                        },
                        0);
        return of(writer.toByteArray());
    }

    /** The classes that a signature mentions, by their names in class files, the class itself included. */
    static Set<String> mentions(byte[] signature) {
        Names names = new Names();
        new ClassReader(signature).accept(new ClassRemapper(new ClassWriter(0), names), 0);
        return names.all;
    }

    /** The values of constants that compilers copy into the classes that use them. */
    static Map<String, Object> constants(byte[] signature) {
        Map<String, Object> values = new TreeMap<>();
        new ClassReader(signature)
                .accept(
                        new ClassVisitor(API) {
                            @Override
                            public @Nullable FieldVisitor visitField(
                                    int access,
                                    String name,
                                    String type,
                                    @Nullable String generic,
                                    @Nullable Object value) {
                                if (value != null) {
                                    values.put(name, value);
                                }
                                return null;
                            }
                        },
                        ClassReader.SKIP_CODE);
        return values;
    }

    /** The names of a record's components, or none for another class. */
    static List<String> components(byte[] signature) {
        List<String> names = new ArrayList<>();
        new ClassReader(signature)
                .accept(
                        new ClassVisitor(API) {
                            @Override
                            public @Nullable RecordComponentVisitor visitRecordComponent(
                                    String name, String type, @Nullable String generic) {
                                names.add(name);
                                return null;
                            }
                        },
                        ClassReader.SKIP_CODE);
        return names;
    }

    /**
     * Whether other packages may use a class: it is not deprecated, and it and each class around it are public or protected.
     *
     * @param classes class files by name
     */
    static boolean visible(String name, Map<String, byte[]> classes) {
        int nested = name.indexOf('$');
        String outermost = nested < 0 ? name : name.substring(0, nested);
        boolean[] seen = {(new ClassReader(classes.get(outermost)).getAccess() & Opcodes.ACC_PUBLIC) != 0};
        new ClassReader(classes.get(name))
                .accept(
                        new ClassVisitor(API) {
                            @Override
                            public void visit(
                                    int version,
                                    int access,
                                    String type,
                                    @Nullable String generic,
                                    @Nullable String parent,
                                    String @Nullable [] interfaces) {
                                seen[0] &= (access & Opcodes.ACC_DEPRECATED) == 0;
                            }

                            @Override
                            public void visitInnerClass(
                                    String inner, @Nullable String outer, @Nullable String simple, int access) {
                                if (name.equals(inner) || name.startsWith(inner + "$")) {
                                    seen[0] &= outer != null && (access & VISIBLE) != 0;
                                }
                            }
                        },
                        ClassReader.SKIP_CODE);
        return seen[0];
    }

    @Override
    public void visitInnerClass(String inner, @Nullable String outer, @Nullable String simple, int access) {
        // Class files list every nested class that their code uses, too.
        nested.add(() -> {
            if (mentioned.all.stream().anyMatch(name -> name.equals(inner) || name.startsWith(inner + "$"))) {
                super.visitInnerClass(inner, outer, simple, access);
            }
        });
    }

    @Override
    public @Nullable FieldVisitor visitField(
            int access, String name, String descriptor, @Nullable String signature, @Nullable Object value) {
        return seen(access) ? super.visitField(access, name, descriptor, signature, value) : null;
    }

    @Override
    public @Nullable MethodVisitor visitMethod(
            int access, String name, String descriptor, @Nullable String signature, String @Nullable [] exceptions) {
        constructors |= name.equals("<init>");
        if (!seen(access)) {
            return null;
        }
        visibleConstructors |= name.equals("<init>");
        return super.visitMethod(access, name, descriptor, signature, exceptions);
    }

    @Override
    public void visitNestMember(String nestMember) {}

    @Override
    public void visitNestHost(String nestHost) {}

    @Override
    public void visitOuterClass(String owner, @Nullable String name, @Nullable String descriptor) {}

    @Override
    public @Nullable AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        return descriptor.startsWith("Ljava/lang/") ? super.visitAnnotation(descriptor, visible) : null;
    }

    @Override
    public void visitEnd() {
        if (constructors && !visibleConstructors) {
            // Says that nobody outside can make or extend one.
            super.visitMethod(Opcodes.ACC_PRIVATE, "<init>", "()V", null, null);
        }
        nested.forEach(Runnable::run);
        super.visitEnd();
    }

    private static boolean seen(int access) {
        return (access & VISIBLE) != 0 && (access & (Opcodes.ACC_SYNTHETIC | Opcodes.ACC_DEPRECATED)) == 0;
    }

    /** Changes no name and keeps them all. */
    private static final class Names extends Remapper {
        final Set<String> all = new TreeSet<>();

        Names() {
            super(API);
        }

        @Override
        public String map(String internalName) {
            all.add(internalName);
            return internalName;
        }
    }
}
