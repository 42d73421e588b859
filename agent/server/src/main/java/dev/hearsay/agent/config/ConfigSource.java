package dev.hearsay.agent.config;

import dev.hearsay.agent.service.ConfiguredServices;
import dev.hearsay.net.host.EnvironmentVariable;
import dev.hearsay.node.file.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The files and flags that an agent's settings come from. A reload reads them again.
 *
 * <p>Later sources win: the defaults, the environment, the files in the order given, the flags. A directory
 * stands for its files that have a {@link Format}, sorted by name. Its other files cause a warning.
 *
 * <p>The token and the key of the Debian package are only defaults, which yield to those from any other source.
 */
public final class ConfigSource {
    /** What editors, file managers and Kubernetes' volumes leave in a directory. */
    private static final String LEFTOVER = "(?i)[.#].*|.*(~|\\.(bak|orig|sw[a-p]|tmp))|thumbs\\.db|desktop\\.ini";

    /** Where the package sets its token. A key of its own would keep earlier releases from reading the file. */
    private static final String DEFAULT_TOKEN = "00-default-token.yaml";

    /** The package's key. It is no setting, because an earlier release would take that for the cluster's key. */
    private static final String DEFAULT_KEY = "default-gossip.key";

    private final List<String> paths;
    private final Map<Setting, List<String>> flags;
    private final Map<String, String> environment;

    /**
     * Takes paths and flags, and reads no environment variable.
     *
     * @param paths files and directories
     * @param flags each flag's values in order; "true" or "false" for a switch
     */
    public ConfigSource(List<String> paths, Map<Setting, List<String>> flags) {
        this(paths, flags, Map.of());
    }

    /** Also takes the key from these variables, and their other settings if {@link Setting#ENVIRONMENT} asks for them. */
    public ConfigSource(List<String> paths, Map<Setting, List<String>> flags, Map<String, String> environment) {
        this.environment = environment;
        this.paths = List.copyOf(paths);
        this.flags = flags.isEmpty() ? Map.of() : new EnumMap<>(flags);
    }

    /**
     * Reads the files and combines all sources.
     *
     * @throws ConfigException with all mistakes, if a file cannot be read or a setting breaks its rule
     */
    public AgentSettings read() throws ConfigException {
        return collect().build();
    }

    /**
     * Reads all sources, and returns each setting with its value and origin.
     *
     * @throws ConfigException as {@link #read}
     */
    public List<EffectiveSetting> effective() throws ConfigException {
        SettingsBuilder collected = collect();
        return EffectiveSetting.list(collected.build(), collected);
    }

    /**
     * Reads only the services and checks that the files define.
     *
     * @param warnings hears of files and fields that have no effect
     * @throws ConfigException as {@link #read}
     */
    public ConfiguredServices services(Consumer<String> warnings) throws ConfigException {
        return collect().buildServices(warnings);
    }

    /** Feeds the sources to a builder in the order of their precedence, the weakest first. */
    private SettingsBuilder collect() throws ConfigException {
        Mistakes mistakes = new Mistakes();
        SettingsBuilder settings = new SettingsBuilder(mistakes);
        variables().forEach(settings::take);
        EnvironmentVariable.mistyped(environment).forEach(mistakes::warn);
        ConsulAddresses addresses = new ConsulAddresses(mistakes);
        List<Path> skipped = new ArrayList<>();
        List<RawValue> defaultToken = new ArrayList<>();
        for (String path : paths) {
            try {
                for (Path file : files(path, skipped)) {
                    for (RawValue value : ConfigFile.read(file, mistakes, addresses)) {
                        if (value.setting() == Setting.TOKEN_FILE && file.endsWith(DEFAULT_TOKEN)) {
                            defaultToken.add(value);
                        } else {
                            settings.take(value, file);
                        }
                    }
                }
            } catch (ConfigException e) {
                mistakes.add(e);
            }
        }
        flags.forEach((setting, texts) -> settings.take(RawValue.flag(setting, texts)));
        for (RawValue value : defaultToken) {
            skipped.removeIf(file -> file.toAbsolutePath().toString().equals(value.text()));
            if (TokenSettings.ADMIN.stream().allMatch(setting -> settings.last(setting) == null)) {
                settings.take(value);
            }
        }
        addresses.addTo(settings);
        for (Path file : skipped) {
            if (file.endsWith(DEFAULT_KEY)) {
                settings.localKey(file);
            } else if (!settings.mentions(file)) {
                mistakes.warn(file + " is not read: "
                        + (Files.isDirectory(file)
                                ? "it is a directory"
                                : "its name does not end in " + Format.ENDINGS));
            }
        }
        return settings;
    }

    private List<RawValue> variables() {
        List<String> wanted = flags.get(Setting.ENVIRONMENT);
        boolean all =
                wanted != null && RawValue.flag(Setting.ENVIRONMENT, wanted).on();
        return EnvironmentVariable.in(environment).stream()
                .map(RawValue::variable)
                .filter(variable -> all || variable.setting() == Setting.ENCRYPT)
                .toList();
    }

    /** Returns the file, or the directory's configuration files. Its other files go to {@code skipped}. */
    private static List<Path> files(String text, List<Path> skipped) throws ConfigException {
        Path path;
        try {
            path = Path.of(text);
        } catch (InvalidPathException e) {
            throw new ConfigException("'" + text + "' is not a valid file name: " + e.getReason());
        }
        if (!Files.isDirectory(path)) {
            return List.of(path);
        }
        try (Stream<Path> inside = Files.list(path)) {
            List<Path> files = new ArrayList<>();
            for (Path file : inside.sorted().toList()) {
                String name = file.getFileName().toString();
                if (Format.of(file) != null && !Files.isDirectory(file) && !name.matches("\\.[#_].*")) {
                    files.add(file);
                } else if (!name.matches(LEFTOVER)) {
                    skipped.add(file);
                }
            }
            return files;
        } catch (IOException e) {
            throw new ConfigException(path + ": the directory cannot be read: " + FileErrors.reason(e));
        }
    }
}
