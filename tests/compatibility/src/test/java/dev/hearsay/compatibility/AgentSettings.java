package dev.hearsay.compatibility;

import java.util.Set;
import java.util.TreeSet;

/** The settings of an agent: keys in files, flags, what they take, and what holds if nothing is said. */
final class AgentSettings {
    private AgentSettings() {}

    static Set<String> of(Build build) throws ReflectiveOperationException {
        Set<String> lines = new TreeSet<>();
        Class<?> type = build.classes().loadClass("dev.hearsay.agent.config.Setting");
        for (Object setting : type.getEnumConstants()) {
            String key = text(type, setting, "key");
            String flag = text(type, setting, "flag");
            String kind = text(type, setting, "kind");
            if (!key.isEmpty()) {
                lines.add("key " + key + ": " + kind);
            }
            if (!flag.isEmpty()) {
                lines.add("flag " + flag + ": " + kind + (key.isEmpty() ? "" : ", as the key " + key));
            }
            String initial = text(type, setting, "initial");
            lines.add("default of " + (key.isEmpty() ? flag : key) + ": " + (initial.isEmpty() ? "nothing" : initial));
        }
        return lines;
    }

    private static String text(Class<?> type, Object setting, String method) throws ReflectiveOperationException {
        return type.getMethod(method).invoke(setting).toString();
    }
}
