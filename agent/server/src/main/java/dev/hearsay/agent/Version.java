package dev.hearsay.agent;

import java.io.IOException;
import java.io.InputStream;
import java.util.Properties;

/** The version of this build. */
public final class Version {
    private Version() {}

    /** Returns the version, or "unknown" if the build recorded none. */
    public static String text() {
        try (InputStream in = Version.class.getResourceAsStream("/dev/hearsay/agent/version.properties")) {
            Properties properties = new Properties();
            if (in != null) {
                properties.load(in);
            }
            return properties.getProperty("version", "unknown");
        } catch (IOException e) {
            return "unknown";
        }
    }
}
