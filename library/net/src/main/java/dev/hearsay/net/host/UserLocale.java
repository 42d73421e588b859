package dev.hearsay.net.host;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The agent's launcher gives Java a locale with UTF-8 where the user has another. The user's programs get the user's. */
public final class UserLocale {
    private UserLocale() {}

    /** Puts the user's locale into the environment of a new process. */
    public static void restore(Map<String, String> environment) {
        restore(environment, System.getProperty("hearsay.lc_all"));
    }

    /** Takes the user's {@code LC_ALL}: empty for none, null if the launcher left it alone. */
    public static void restore(Map<String, String> environment, @Nullable String users) {
        if (users != null) {
            environment.remove("LC_ALL");
            if (!users.isEmpty()) {
                environment.put("LC_ALL", users);
            }
        }
    }
}
