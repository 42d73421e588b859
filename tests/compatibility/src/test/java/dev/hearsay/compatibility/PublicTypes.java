package dev.hearsay.compatibility;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;

/** The list {@code public.txt}: which classes programs may use, and how. */
final class PublicTypes {
    /** How programs use a class, and so what of it must stay. */
    enum Use {
        /** In any way: they call it, make it, extend or implement it. */
        OFFERED,
        /** Not at all, though a public signature names it. Nothing of it has to stay. */
        INTERNAL
    }

    private static final Pattern CLASS = Pattern.compile("L([\\w/$]+)[;<]");

    /** By name, or by package with a dot at its end. */
    private final Map<String, Use> lines;

    private PublicTypes(Map<String, Use> lines) {
        this.lines = lines;
    }

    /** Reads the list: headings {@code [offered]} and {@code [internal]}, below them classes and {@code package.*}. */
    static PublicTypes parse(String text) {
        Map<String, Use> lines = new LinkedHashMap<>();
        Use use = Use.OFFERED;
        for (String line : text.lines().map(String::strip).toList()) {
            if (line.startsWith("[")) {
                use = Use.valueOf(line.substring(1, line.length() - 1).toUpperCase(java.util.Locale.ROOT));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                lines.put(line.endsWith(".*") ? line.substring(0, line.length() - 1) : line, use);
            }
        }
        return new PublicTypes(lines);
    }

    /** How a class may be used, if it is on the list. A nested class is used as the one around it. */
    Optional<Use> use(String internalName) {
        int nested = internalName.indexOf('$');
        String name = (nested < 0 ? internalName : internalName.substring(0, nested)).replace('/', '.');
        String packageName = name.substring(0, name.lastIndexOf('.') + 1);
        return Optional.ofNullable(lines.getOrDefault(name, lines.get(packageName)));
    }

    /** Whether something of this class has to stay. */
    boolean held(String internalName) {
        return use(internalName).filter(use -> use != Use.INTERNAL).isPresent();
    }

    /**
     * What the comment of a package tells its readers.
     *
     * @param classes class files by internal name
     */
    String comment(String packageName, Map<String, byte[]> classes) {
        String folder = packageName.replace('.', '/') + "/";
        List<String> offered = new ArrayList<>();
        List<String> others = new ArrayList<>();
        classes.keySet().stream()
                .filter(name -> name.startsWith(folder) && name.indexOf('/', folder.length()) < 0)
                .filter(name -> !name.contains("$") && !name.endsWith("-info") && Signature.visible(name, classes))
                .forEach(name -> (held(name) ? offered : others).add("{@link " + name.replace('/', '.') + "}"));
        if (offered.isEmpty()) {
            return "<b>Internal:</b> it may change in any release.";
        }
        if (!lines.containsKey(packageName + ".")) {
            return "<b>Public API:</b> " + String.join(", ", offered) + ". Everything else here is internal.";
        }
        return "<b>Public API</b>" + (others.isEmpty() ? "" : ", except " + String.join(", ", others)) + ".";
    }

    /** The packages with classes that are held. */
    Set<String> packages(Map<String, byte[]> classes) {
        Set<String> packages = new TreeSet<>();
        classes.keySet().stream()
                .filter(name -> held(name) && Signature.visible(name, classes))
                .forEach(name ->
                        packages.add(name.substring(0, name.lastIndexOf('/')).replace('/', '.')));
        return packages;
    }

    /**
     * The signatures of all classes that are held, and of those that others cannot name but inherit from.
     *
     * @param classes class files by internal name
     */
    Map<String, byte[]> signatures(Map<String, byte[]> classes) {
        Map<String, byte[]> signatures = new LinkedHashMap<>();
        List<String> todo = new ArrayList<>();
        classes.forEach((name, file) -> {
            if (held(name) && Signature.visible(name, classes)) {
                todo.add(name);
            }
        });
        for (int i = 0; i < todo.size(); i++) {
            byte[] signature = Signature.of(classes.get(todo.get(i)));
            signatures.put(todo.get(i), signature);
            for (String mentioned : Signature.mentions(signature)) {
                if (classes.containsKey(mentioned)
                        && !Signature.visible(mentioned, classes)
                        && !todo.contains(mentioned)) {
                    todo.add(mentioned);
                }
            }
        }
        return signatures;
    }

    /**
     * The signatures of the held classes, with the members that the docs show and that name no internal class. Abstract methods
     * and enum constants stay too, because programs implement them and switch over them.
     */
    Map<String, byte[]> shown(Map<String, byte[]> classes, UserDocs docs) {
        Map<String, byte[]> shown = signatures(classes);
        shown.replaceAll((type, signature) -> Signature.only(
                signature,
                (access, member, types) -> (access & (Opcodes.ACC_ABSTRACT | Opcodes.ACC_ENUM)) != 0
                        || (docs.show(type, member) && !namesInternalClass(types))));
        return shown;
    }

    private boolean namesInternalClass(String types) {
        return CLASS.matcher(types)
                .results()
                .anyMatch(name -> use(name.group(1)).equals(Optional.of(Use.INTERNAL)));
    }

    /** What public signatures mention, but the list does not. */
    List<String> unlisted(Map<String, byte[]> classes) {
        Set<String> problems = new LinkedHashSet<>();
        signatures(classes).forEach((name, signature) -> {
            for (String mentioned : Signature.mentions(signature)) {
                if (classes.containsKey(mentioned)
                        && use(mentioned).isEmpty()
                        && Signature.visible(mentioned, classes)) {
                    problems.add(
                            name.replace('/', '.') + " is public and mentions " + mentioned.replace('/', '.')
                                    + ", which is not in public.txt: say there how programs may use it, or keep it out of the signature.");
                }
            }
        });
        return List.copyOf(problems);
    }

    /** Lines of the list that name nothing. */
    List<String> empty(Set<String> classes) {
        return lines.keySet().stream()
                .filter(line -> classes.stream()
                        .map(name -> name.replace('/', '.'))
                        .noneMatch(name -> line.endsWith(".")
                                ? name.startsWith(line) && name.indexOf('.', line.length()) < 0
                                : name.equals(line)))
                .map(line -> "public.txt has " + line + ", which does not exist.")
                .toList();
    }
}
