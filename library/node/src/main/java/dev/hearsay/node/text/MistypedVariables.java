package dev.hearsay.node.text;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the environment variables that are one letter away from a setting, such as {@code HEARSAY_SEED}. They only get a warning, and other
 * unknown ones nothing, because Kubernetes and Hearsay's commands set variables with the same prefix.
 */
public final class MistypedVariables {
    private MistypedVariables() {}

    /**
     * Returns a warning for each such variable, by name. None has a value, which may be a key.
     *
     * @param unread the names of the variables that nothing reads
     * @param known the names of the settings in upper case. One that ends in an underscore is the prefix of many
     */
    public static List<String> warnings(Collection<String> unread, Collection<String> known) {
        return unread.stream()
                .sorted()
                .flatMap(name -> known.stream()
                        .flatMap(setting -> corrections(name.toUpperCase(Locale.ROOT), setting))
                        .limit(1)
                        .map(meant -> "The variable " + name + " has no effect. Did you mean " + meant + "?"))
                .map(ControlCharacters::escape)
                .toList();
    }

    private static Stream<String> corrections(String name, String setting) {
        if (!setting.endsWith("_")) {
            return isNear(name, setting) ? Stream.of(setting) : Stream.empty();
        }
        return IntStream.range(1, name.length())
                .filter(key -> name.charAt(key - 1) == '_' && isNear(name.substring(0, key), setting))
                .mapToObj(key -> setting + name.substring(key));
    }

    /** Underscores are no letters, and Spring Boot reads a name with or without some of them. */
    private static boolean isNear(String name, String setting) {
        return NearestWord.distance(name.replace("_", ""), setting.replace("_", "")) <= 1;
    }
}
