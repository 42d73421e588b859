package dev.hearsay.agent.config;

import java.nio.file.Path;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The language of a configuration file. */
enum Format {
    JSON,
    YAML,
    HCL;

    static final String ENDINGS = ".json, .hcl, .yaml or .yml";

    /** Returns the format that the file's name promises; null if it has none of the {@link #ENDINGS}. */
    static @Nullable Format of(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return switch (name.substring(Math.max(0, name.lastIndexOf('.')))) {
            case ".json" -> JSON;
            case ".yaml", ".yml" -> YAML;
            case ".hcl" -> HCL;
            default -> null;
        };
    }
}
