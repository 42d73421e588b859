package dev.hearsay.compatibility;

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
    private SignatureComparison() {}

    /**
     * Compares signatures.
     *
     * @return a line for each member or class that some program could not be compiled, or linked, with any more
     */
    static List<String> missing(Map<String, byte[]> before, Map<String, byte[]> now) {
        Map<String, String> problems = new LinkedHashMap<>();
        for (JApiClass type : compare(before, now)) {
            String name = type.getFullyQualifiedName();
            if (type.getChangeStatus() == JApiChangeStatus.REMOVED) {
                add(problems, name, Stream.of(type));
                continue;
            }
            add(
                    problems,
                    name,
                    Stream.concat(Stream.of(type, type.getSuperclass()), type.getGenericTemplates().stream()));
            type.getInterfaces()
                    .forEach(each -> add(problems, name + " as " + each.getFullyQualifiedName(), Stream.of(each)));
            type.getConstructors().forEach(each -> add(problems, name + parameters(each), parts(each)));
            type.getMethods()
                    .forEach(each -> add(
                            problems,
                            name + "." + each.getName() + parameters(each),
                            Stream.concat(parts(each), Stream.of(each.getReturnType()))));
            type.getFields().forEach(each -> add(problems, name + "." + each.getName(), Stream.of(each)));
        }
        constants(before, now).forEach(problems::putIfAbsent);
        recordComponents(before, now).forEach(problems::putIfAbsent);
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

    private static void add(Map<String, String> problems, String what, Stream<? extends JApiCompatibility> parts) {
        String changes = parts.flatMap(part -> part.getCompatibilityChanges().stream())
                .filter(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())
                .map(JApiCompatibilityChange::getType)
                .map(SignatureComparison::words)
                .distinct()
                .collect(Collectors.joining("; "));
        if (!changes.isEmpty()) {
            problems.putIfAbsent(what, what + ": " + changes);
        }
    }

    private static String words(JApiCompatibilityChangeType type) {
        return switch (type) {
            case CLASS_REMOVED, METHOD_REMOVED, FIELD_REMOVED, CONSTRUCTOR_REMOVED -> "is gone";
            case METHOD_ADDED_TO_INTERFACE,
                    METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE,
                    METHOD_ABSTRACT_ADDED_TO_CLASS,
                    METHOD_ABSTRACT_ADDED_IN_SUPERCLASS -> "is new and has no body";
            default -> type.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        };
    }

    /** A record pattern names every component in order. */
    private static Map<String, String> recordComponents(Map<String, byte[]> before, Map<String, byte[]> now) {
        Map<String, String> problems = new LinkedHashMap<>();
        before.forEach((name, signature) -> {
            List<String> old = Signature.components(signature);
            List<String> present = Signature.components(now.getOrDefault(name, signature));
            if (!old.equals(present)) {
                String what = name.replace('/', '.');
                problems.put(what, what + ": had the components " + old + " and has " + present);
            }
        });
        return problems;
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
                    problems.put(what, what + ": was " + value + " and is " + other);
                }
            });
        });
        return problems;
    }
}
