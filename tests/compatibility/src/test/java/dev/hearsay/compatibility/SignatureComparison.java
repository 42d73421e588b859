package dev.hearsay.compatibility;

import dev.hearsay.compatibility.PublicTypes.Use;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiChangeStatus;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiCompatibilityChangeType;
import japicmp.model.JApiParameter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a program that was written against earlier signatures would miss in later ones. japicmp judges; this says it in words. */
final class SignatureComparison {
    private final PublicTypes types;

    SignatureComparison(PublicTypes types) {
        this.types = types;
    }

    /**
     * Compares signatures.
     *
     * @return a line for each member or class that some program could not be compiled, or linked, with any more
     */
    List<String> missing(Map<String, byte[]> before, Map<String, byte[]> now) {
        Map<String, String> problems = new LinkedHashMap<>();
        for (JApiClass type : compare(before, now)) {
            String name = type.getFullyQualifiedName();
            Use use = types.use(name.replace('.', '/')).orElse(Use.READ);
            if (use == Use.INTERNAL) {
                continue;
            }
            if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
                add(problems, use, name, Stream.of(type));
                continue;
            }
            add(
                    problems,
                    use,
                    name,
                    Stream.concat(Stream.of(type, type.getSuperclass()), type.getGenericTemplates().stream()));
            type.getInterfaces()
                    .forEach(each -> add(problems, use, name + " as " + each.getFullyQualifiedName(), Stream.of(each)));
            type.getConstructors().forEach(each -> add(problems, use, name + parameters(each), parts(each)));
            type.getMethods()
                    .forEach(each -> add(
                            problems,
                            use,
                            name + "." + each.getName() + parameters(each),
                            Stream.concat(parts(each), Stream.of(each.getReturnType()))));
            type.getFields().forEach(each -> add(problems, use, name + "." + each.getName(), Stream.of(each)));
        }
        constants(before, now).forEach(problems::putIfAbsent);
        return List.copyOf(problems.values());
    }

    private static List<JApiClass> compare(Map<String, byte[]> before, Map<String, byte[]> now) {
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        // Internal classes are in neither archive.
        options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
        options.setNoAnnotations(true);
        return new JarArchiveComparator(options)
                .compare(
                        new JApiCmpArchive(ClassFiles.pack(before), "before", "before.jar"),
                        new JApiCmpArchive(ClassFiles.pack(now), "now", "now.jar"));
    }

    /** What japicmp hangs changes of a method or constructor on. */
    private static Stream<JApiCompatibility> parts(JApiBehavior behavior) {
        return Stream.of(List.of(behavior), behavior.getParameters(), behavior.getGenericTemplates())
                .flatMap(List::stream);
    }

    private static String parameters(JApiBehavior behavior) {
        return behavior.getParameters().stream()
                .map(JApiParameter::getType)
                .collect(Collectors.joining(", ", "(", ")"));
    }

    private static void add(
            Map<String, String> problems, Use use, String what, Stream<? extends JApiCompatibility> parts) {
        String changes = parts.flatMap(part -> part.getCompatibilityChanges().stream())
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .map(JApiCompatibilityChange::getType)
                .filter(type -> use == Use.OFFERED || !onlyForThoseWhoMakeOrExtend(type))
                .map(SignatureComparison::words)
                .distinct()
                .collect(Collectors.joining("; "));
        if (!changes.isEmpty()) {
            problems.putIfAbsent(what, what + ": " + changes);
        }
    }

    private static boolean onlyForThoseWhoMakeOrExtend(JApiCompatibilityChangeType type) {
        return switch (type) {
            case CONSTRUCTOR_REMOVED,
                    CONSTRUCTOR_LESS_ACCESSIBLE,
                    CLASS_NOW_ABSTRACT,
                    CLASS_NOW_NOT_EXTENDABLE,
                    METHOD_NOW_FINAL,
                    METHOD_NOW_ABSTRACT,
                    METHOD_ADDED_TO_INTERFACE,
                    METHOD_ABSTRACT_ADDED_TO_CLASS,
                    METHOD_ABSTRACT_ADDED_IN_SUPERCLASS,
                    METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE -> true;
            default -> false;
        };
    }

    private static String words(JApiCompatibilityChangeType type) {
        return switch (type) {
            case CLASS_REMOVED, METHOD_REMOVED, FIELD_REMOVED ->
                "is gone. Keep it, deprecated, and let it call what replaces it";
            case CONSTRUCTOR_REMOVED ->
                "this constructor is gone. Keep it beside the new one; a record with a new component needs it, too";
            case METHOD_ADDED_TO_INTERFACE,
                    METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE,
                    METHOD_ABSTRACT_ADDED_TO_CLASS,
                    METHOD_ABSTRACT_ADDED_IN_SUPERCLASS ->
                "is new and has no body, so classes of programs that implement the type do "
                        + "not compile. Give it one (default); if nothing else fits, one that throws UnsupportedOperationException";
            default ->
                type.name().toLowerCase(Locale.ROOT).replace('_', ' ')
                        + ". Leave it as it was, and put what is new beside it under another name";
        };
    }

    /** Compilers copy constants into the programs that use them, where the old value stays. */
    private static Map<String, String> constants(Map<String, byte[]> before, Map<String, byte[]> now) {
        Map<String, String> problems = new LinkedHashMap<>();
        before.forEach((name, signature) -> {
            Map<String, Object> values = now.containsKey(name) ? Signature.constants(now.get(name)) : Map.of();
            Signature.constants(signature).forEach((field, value) -> {
                Object other = values.getOrDefault(field, value);
                if (!Objects.equals(value, other)) {
                    String what = name.replace('/', '.') + "." + field;
                    problems.put(
                            what,
                            what + ": was " + value + " and is " + other
                                    + "; programs keep the value that they were compiled with. Leave it, and give the new one a new name");
                }
            });
        });
        return problems;
    }
}
