package dev.hearsay.agent.config;

import dev.hearsay.agent.A2aCards;
import dev.hearsay.agent.service.ConfiguredServices;
import dev.hearsay.agent.service.ScriptChecks;
import dev.hearsay.agent.state.TagsFile;
import dev.hearsay.agent.state.TokenFile;
import dev.hearsay.net.Confinement;
import dev.hearsay.net.host.AddressChoice;
import dev.hearsay.net.host.Interfaces;
import dev.hearsay.net.host.LocalAddress;
import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.Durations;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds {@link AgentSettings}. It takes values in order: a later one replaces an earlier one, and lists grow. Then it checks them
 * against each other and this machine, and reads the files that they name. Used once.
 */
final class SettingsBuilder {
    /** Serf's agents raise shorter times to this. */
    private static final Duration SHORTEST = Duration.ofSeconds(1);

    private final Map<Setting, Object> values = new EnumMap<>(Setting.class);
    private final Map<Setting, List<RawValue>> written = new EnumMap<>(Setting.class);
    private final List<String> warnings;
    private final List<String> notes = new ArrayList<>();
    private final List<Path> filesWithSecrets = new ArrayList<>();
    /** The values so far. */
    private final AgentSettings settings;

    private final Mistakes mistakes;
    private @Nullable Path localKey;

    /** Begins with the defaults. */
    SettingsBuilder(Mistakes mistakes) throws ConfigException {
        this.mistakes = mistakes;
        this.warnings = mistakes.warnings;
        this.settings = new AgentSettings(values, written.keySet(), warnings, notes, filesWithSecrets);
        for (Setting setting : Setting.values()) {
            if (!setting.initial().isEmpty()) {
                put(setting, setting.row().read(RawValue.initial(setting)));
            }
        }
    }

    /** Adopts a value, unless it breaks its setting's rule. */
    void take(RawValue value) {
        Setting setting = value.setting();
        try {
            if (setting.row().protects && value.text().isBlank()) {
                throw value.invalid("it is empty: give it a value, or remove it");
            }
            put(setting, raised(setting, setting.row().read(value)));
            written.computeIfAbsent(setting, each -> new ArrayList<>()).add(value);
        } catch (ConfigException e) {
            mistakes.add(setting, e);
        }
    }

    /** Adopts a value of this file. */
    void take(RawValue value, Path file) {
        take(value);
        if (value.setting().row().secret && !Confinement.isNoKey(value.text())) {
            filesWithSecrets.add(file);
        }
    }

    /** Names a file with the key to use if the agent stays on loopback for lack of one. */
    void localKey(Path file) {
        localKey = file;
    }

    /** Adds to {@link AgentSettings#notes}. */
    void note(String line) {
        notes.add("Note: " + line);
    }

    /** Changes a default. */
    void initially(Setting setting, String text) throws ConfigException {
        put(setting, setting.row().read(RawValue.initial(setting).as(setting, text)));
    }

    void put(Setting setting, @Nullable Object value) {
        if (value == null || value.equals("")) {
            values.remove(setting);
        } else if (value instanceof List<?> more) {
            List<Object> all = new ArrayList<>(settings.list(setting));
            all.addAll(more);
            values.put(setting, List.copyOf(all));
        } else if (value instanceof Map<?, ?> more) {
            Map<Object, Object> all = new LinkedHashMap<>(settings.tags());
            all.putAll(more);
            values.put(setting, all);
        } else {
            values.put(setting, value);
        }
    }

    /** Raises a time to Serf's minimum, with Serf's warning. */
    private @Nullable Object raised(Setting setting, @Nullable Object value) {
        String name = setting.row().raisedName;
        if (name.isEmpty() || !(value instanceof Duration time) || time.compareTo(SHORTEST) >= 0) {
            return value;
        }
        warnings.add("Warning: '" + name + "' is too low. Setting to " + Durations.text(SHORTEST));
        return SHORTEST;
    }

    /**
     * Checks the settings together, and derives the dependent values.
     *
     * @throws ConfigException if there is any mistake
     */
    AgentSettings build() throws ConfigException {
        mistakes.check(this::compression, Setting.ENABLE_COMPRESSION, Setting.DISABLE_COMPRESSION);
        mistakes.check(this::bind, Setting.BIND, Setting.IFACE);
        mistakes.check(this::tags, Setting.TAGS, Setting.ROLE, Setting.TAGS_FILE);
        new KeySettings(this, settings).check(mistakes);
        new TokenSettings(this, settings).check(mistakes);
        if (settings.has(Setting.DNS_ADDR)) {
            mistakes.check(() -> resolve(Setting.DNS_ADDR), Setting.DNS_ADDR);
        }
        mistakes.check(this::mdns, Setting.DISCOVER, Setting.MDNS_IFACE);
        mistakes.check(this::services, Setting.STATE, Setting.ENABLE_SCRIPT_CHECKS, Setting.ENABLE_LOCAL_SCRIPT_CHECKS);
        mistakes.check(this::a2aCard, Setting.A2A_CARD);
        new SecuritySettings(settings).check(mistakes);
        dataDir();
        mistakes.check(
                this::confine, Setting.ENCRYPT, Setting.KEYRING_FILE, Setting.TLS_CERT, Setting.BIND, Setting.IFACE);
        mistakes.check(this::servicesFile, Setting.SERVICES_FILE);
        mistakes.refuse();
        Sizes.check(settings);
        if (!settings.isDefault(Setting.STATE_SYNC)
                && settings.on(Setting.STATE_SYNC)
                && !settings.has(Setting.STATE_FILE)) {
            warnings.add("Warning: " + origin(Setting.STATE_SYNC) + " has no effect without -data-dir or -state-file");
        }
        if (!settings.isDefault(Setting.ROTATED_KEYS_FILE) && !settings.hasFixedKey()) {
            warnings.add("Warning: " + origin(Setting.ROTATED_KEYS_FILE) + " has no effect without -encrypt");
        }
        if (settings.on(Setting.REJOIN) && !settings.has(Setting.SNAPSHOT)) {
            warnings.add("Warning: 'RejoinAfterLeave' enabled without snapshot file");
        }
        if (settings.has(Setting.STATE_FILE) && !settings.on(Setting.STATE)) {
            warnings.add("Warning: " + origin(Setting.STATE_FILE) + " is not used: shared state is off");
        }
        // A restart cannot be announced for longer than shared state remembers deletions.
        Duration grace = settings.time(Setting.STATE_GRACE);
        if (settings.on(Setting.STATE) && grace.compareTo(settings.time(Setting.RESTART_TIME)) < 0) {
            values.put(Setting.RESTART_TIME, grace);
        }
        return settings;
    }

    /**
     * Builds only the services and checks, for a command that sends them to an agent. That agent decides about scripts.
     *
     * @throws ConfigException if there is any mistake
     */
    ConfiguredServices buildServices(Consumer<String> warned) throws ConfigException {
        ConfiguredServices services = new DefinitionMerger(ScriptChecks.ALL, mistakes).merge(definitions());
        mistakes.refuse();
        warnings.forEach(warned);
        return services;
    }

    private List<RawValue> definitions() {
        List<RawValue> all = new ArrayList<>();
        for (Setting setting : List.of(Setting.SERVICE, Setting.SERVICES, Setting.CHECK, Setting.CHECKS)) {
            all.addAll(written(setting));
        }
        return all;
    }

    private void services() throws ConfigException {
        List<RawValue> definitions = definitions();
        if (!definitions.isEmpty()) {
            values.put(Setting.SERVICES, new DefinitionMerger(settings.scriptChecks(), mistakes).merge(definitions));
            if (!settings.on(Setting.STATE)) {
                throw new ConfigException(definitions.get(0).origin() + " needs shared state, which "
                        + origin(Setting.STATE) + " turns off");
            }
        }
    }

    private void a2aCard() throws ConfigException {
        if (settings.has(Setting.A2A_CARD)) {
            read(Setting.A2A_CARD, A2aCards::read);
        }
    }

    /** Derives file names from the data directory. They differ from Consul's, whose files may be there too. */
    private void dataDir() {
        if (settings.has(Setting.DATA_DIR)) {
            values.putIfAbsent(Setting.SNAPSHOT, settings.file(Setting.DATA_DIR).resolve("hearsay.snapshot"));
            if (settings.hasFixedKey()) {
                values.putIfAbsent(
                        Setting.ROTATED_KEYS_FILE,
                        settings.file(Setting.DATA_DIR).resolve(KeySettings.SAVED));
            }
            if (settings.on(Setting.STATE)) {
                values.putIfAbsent(
                        Setting.STATE_FILE, settings.file(Setting.DATA_DIR).resolve("hearsay.state"));
            }
        }
    }

    /**
     * Places the services file beside another file of this agent by default. An existing one wins, so that adding a setting loses
     * nothing.
     */
    private void servicesFile() throws ConfigException {
        List<Path> others = Stream.of(Setting.SNAPSHOT, Setting.STATE_FILE, Setting.TAGS_FILE)
                .filter(settings::has)
                .map(setting -> settings.file(setting).toAbsolutePath())
                .toList();
        if (settings.has(Setting.SERVICES_FILE)) {
            Path file = settings.file(Setting.SERVICES_FILE);
            if (others.contains(file.toAbsolutePath())) {
                throw invalid(
                        Setting.SERVICES_FILE,
                        file.toString(),
                        "another setting names that file: choose one of its own");
            }
            return;
        }
        List<Path> places =
                others.stream().map(other -> Path.of(other + ".services")).toList();
        Stream<Path> possible =
                places.stream().filter(file -> Files.notExists(file.getParent()) || Files.isWritable(file.getParent()));
        Stream.concat(places.stream().filter(Files::exists), possible)
                .findFirst()
                .ifPresent(file -> values.put(Setting.SERVICES_FILE, file));
    }

    private void compression() throws ConfigException {
        if (settings.on(Setting.DISABLE_COMPRESSION)) {
            RawValue enabled = last(Setting.ENABLE_COMPRESSION);
            if (enabled != null && enabled.byFlag() && enabled.on()) {
                throw new ConfigException("-enable-compression and -disable-compression exclude each other");
            }
            values.put(Setting.ENABLE_COMPRESSION, false);
        }
    }

    private void bind() throws ConfigException {
        if (settings.has(Setting.IFACE)) {
            HostPort bind = settings.address(Setting.BIND);
            String host = bind.host();
            boolean wildcard = host.isEmpty() || host.equals("0.0.0.0");
            String iface = settings.text(Setting.IFACE);
            List<String> hosts = announceable(iface);
            if (!wildcard && !hosts.contains(host)) {
                throw invalid(Setting.IFACE, iface, "it has no address " + host + " as -bind says, but " + hosts);
            }
            values.put(Setting.BIND, new HostPort(wildcard ? hosts.get(0) : host, bind.port()));
        }
    }

    /** Asks what the node will ask at its start, so that a check of the files finds a refusal, too. Completes the bind address. */
    private void confine() throws ConfigException {
        boolean hasKey = settings.has(Setting.ENCRYPT) || settings.has(Setting.KEYRING_FILE);
        try {
            Confinement confinement = Confinement.of(hasKey || settings.has(Setting.TLS_CERT), settings.declinesKey());
            HostPort bind = settings.address(Setting.BIND);
            String host = confinement.bindHost(namedHost(Setting.BIND), namedHost(Setting.ADVERTISE));
            values.put(Setting.BIND, new HostPort(host, bind.port()));
            for (Setting setting : List.of(Setting.JOIN, Setting.RETRY_JOIN)) {
                List<String> seeds = settings.list(setting);
                if (seeds.stream().anyMatch(SeedCommand::matches)) {
                    confinement.refuse("the command in " + origin(setting));
                }
                confinement.checkSeeds(seeds, List.of());
            }
            if (settings.has(Setting.DISCOVER)) {
                confinement.refuse(origin(Setting.DISCOVER));
            }
            if (confinement == Confinement.LOOPBACK && localKey != null) {
                useLocalKey(localKey);
            }
        } catch (IllegalArgumentException e) {
            throw new ConfigException(String.valueOf(e.getMessage()));
        }
    }

    private void useLocalKey(Path file) throws ConfigException {
        try {
            values.put(Setting.ENCRYPT, Keyring.of(GossipKey.parse(TokenFile.read(file))));
            filesWithSecrets.add(file);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException("cannot use the key in " + file + ": " + e.getMessage());
        }
    }

    private @Nullable String namedHost(Setting setting) {
        String host = settings.has(setting) ? settings.address(setting).host() : "";
        return host.isEmpty() ? null : host;
    }

    /** Returns the interface's addresses that can be advertised, the best first; at least one. */
    private List<String> announceable(String name) throws ConfigException {
        List<LocalAddress> all = addresses(Setting.IFACE, name);
        List<String> hosts =
                AddressChoice.ofOne(all).stream().map(LocalAddress::host).toList();
        if (hosts.isEmpty()) {
            throw invalid(
                    Setting.IFACE,
                    name,
                    "it has only link-local addresses, which others cannot use: "
                            + all.stream().map(LocalAddress::host).collect(Collectors.joining(", "))
                            + ". Give it another, or choose another interface");
        }
        return hosts;
    }

    /** Returns the interface's addresses; at least one. */
    private List<LocalAddress> addresses(Setting setting, String name) throws ConfigException {
        List<LocalAddress> found;
        try {
            found = Interfaces.addresses(name);
        } catch (SocketException e) {
            throw invalid(setting, name, "it cannot be read: " + e.getMessage());
        }
        if (found.isEmpty()) {
            throw invalid(setting, name, "there is no such network interface with an address");
        }
        return found;
    }

    private void tags() throws ConfigException {
        Map<String, String> tags = new TreeMap<>(settings.tags());
        if (settings.has(Setting.ROLE)) {
            warnings.add("Deprecation warning: 'Role' has been replaced with 'Tags'");
            tags.put("role", settings.text(Setting.ROLE));
        }
        if (settings.has(Setting.TAGS_FILE)) {
            if (!tags.isEmpty()) {
                throw new ConfigException("Tags config not allowed while using tag files: "
                        + origin(settings.has(Setting.TAGS) ? Setting.TAGS : Setting.ROLE) + " and "
                        + origin(Setting.TAGS_FILE) + " exclude each other");
            }
            tags = read(Setting.TAGS_FILE, file -> new TagsFile(file).read());
        }
        values.put(Setting.TAGS, tags);
    }

    private void mdns() throws ConfigException {
        if (!settings.has(Setting.DISCOVER)) {
            if (settings.has(Setting.MDNS_IFACE)) {
                throw new ConfigException("mDNS interface specified without enabling mDNS discovery: "
                        + origin(Setting.MDNS_IFACE) + " needs -discover");
            }
            return;
        }
        if (settings.on(Setting.MDNS_DISABLE_IPV4) && settings.on(Setting.MDNS_DISABLE_IPV6)) {
            throw new ConfigException("Invalid mDNS configuration: both IPv4 and IPv6 are disabled");
        }
        Setting by = settings.has(Setting.MDNS_IFACE) ? Setting.MDNS_IFACE : Setting.IFACE;
        if (settings.has(by)) {
            addresses(by, settings.text(by));
            values.put(Setting.MDNS_IFACE, settings.text(by));
        }
    }

    InetSocketAddress resolve(Setting setting) throws ConfigException {
        HostPort address = settings.address(setting);
        try {
            return address.resolved();
        } catch (IllegalArgumentException e) {
            throw invalid(setting, address.toString(), String.valueOf(e.getMessage()));
        }
    }

    /** Reads the file that the setting names. */
    <T> T read(Setting setting, FileReader<T> reader) throws ConfigException {
        Path file = settings.file(setting);
        try {
            return reader.read(file);
        } catch (IOException e) {
            throw invalid(setting, file.toString(), FileErrors.reason(e));
        }
    }

    @FunctionalInterface
    interface FileReader<T> {
        T read(Path file) throws IOException;
    }

    /** Returns whether a setting names the file, as that of a token or a script. */
    boolean mentions(Path file) {
        String name = "(?s)(.*[/\\\\= ])?" + Pattern.quote(file.getFileName().toString()) + "([/ ].*)?";
        return written.values().stream()
                .flatMap(List::stream)
                .filter(value ->
                        value.setting() == Setting.EVENT_HANDLER || values.get(value.setting()) instanceof Path)
                .anyMatch(value -> value.texts().stream().anyMatch(text -> text.matches(name)));
    }

    /** Returns what was written for a setting, in the order of reading. */
    List<RawValue> written(Setting setting) {
        return written.getOrDefault(setting, List.of());
    }

    /** Returns what a file or flag said last of a setting; null if none did. */
    @Nullable RawValue last(Setting setting) {
        List<RawValue> all = written(setting);
        return all.isEmpty() ? null : all.get(all.size() - 1);
    }

    String origin(Setting setting) {
        RawValue value = last(setting);
        return value == null ? setting.key() : value.origin();
    }

    ConfigException invalid(Setting setting, String value, String rule) {
        RawValue origin = last(setting);
        return (origin == null ? RawValue.initial(setting) : origin).invalid(value, rule);
    }
}
