package dev.hearsay.net.host;

import dev.hearsay.node.text.MistypedVariables;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A setting from the environment. The names are those that Spring Boot derives from the starter's properties, so one pod
 * template suits a Spring service, a plain program and an agent.
 *
 * @param kind what it sets
 * @param name as in the environment
 * @param value without white space around it: a secret that was made from a file ends in a newline
 */
public record EnvironmentVariable(Kind kind, String name, String value) {
    private static final String PREFIX = "HEARSAY_";
    private static final String TAG_PREFIX = PREFIX + "TAGS_";

    /** The settings, named as their variables are after the prefix. */
    public enum Kind {
        NAME,
        ADVERTISE,
        SEEDS,
        BOOTSTRAP,
        VOTERS,
        LABEL,
        ENCRYPT,
        PROBE_ADDR,
        TAGS;

        private boolean matches(String variable) {
            return this == TAGS
                    ? variable.startsWith(TAG_PREFIX) && !variable.equals(TAG_PREFIX)
                    : variable.equals(PREFIX + name());
        }
    }

    /**
     * Finds the settings, by name. Other variables may have the prefix too: Kubernetes adds some for each service.
     *
     * <p>An empty variable counts as absent, because the downward API gives that for a missing label. An empty key
     * stays, to be refused: it must not turn encryption off.
     */
    public static List<EnvironmentVariable> in(Map<String, String> environment) {
        List<EnvironmentVariable> found = new ArrayList<>();
        new TreeMap<>(environment).forEach((name, value) -> {
            for (Kind kind : Kind.values()) {
                if (kind.matches(name) && (kind == Kind.ENCRYPT || !value.isBlank())) {
                    found.add(new EnvironmentVariable(kind, name, value.strip()));
                }
            }
        });
        return found;
    }

    /** Returns a warning for each variable that is one letter away from a setting. */
    public static List<String> mistyped(Map<String, String> environment) {
        List<String> unread = environment.keySet().stream()
                .filter(name ->
                        name.startsWith(PREFIX) && Stream.of(Kind.values()).noneMatch(kind -> kind.matches(name)))
                .toList();
        return MistypedVariables.warnings(
                unread,
                Stream.of(Kind.values())
                        .map(kind -> kind == Kind.TAGS ? TAG_PREFIX : PREFIX + kind)
                        .toList());
    }

    /** Returns the key of a tag, as Spring Boot reads it: in lower case, with dots for underscores. */
    public String tag() {
        return name.substring(TAG_PREFIX.length()).toLowerCase(Locale.ROOT).replace('_', '.');
    }

    /** Returns only the name, because the value may be a key. */
    @Override
    public String toString() {
        return name;
    }
}
