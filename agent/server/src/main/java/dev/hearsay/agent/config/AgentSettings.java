package dev.hearsay.agent.config;

import dev.hearsay.agent.dns.DnsOptions;
import dev.hearsay.agent.service.ConfiguredServices;
import dev.hearsay.agent.service.ScriptChecks;
import dev.hearsay.core.Config;
import dev.hearsay.core.ConfigBuilder;
import dev.hearsay.core.HeartbeatConfig;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.WireConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An agent's validated settings. Some values are derived from other settings, this machine or a file: {@link Setting#BIND} holds
 * the interface's address, {@link Setting#TAGS} the tags file's tags, and {@link Setting#HTTP_TOKEN} the token file's token.
 * Immutable.
 */
public final class AgentSettings {
    /** The bytes per second that shared state may use between sites: 8 Mbit/s. A guess. */
    private static final long WAN_STATE_RATE = 1 << 20;

    private final Map<Setting, Object> values;
    private final Set<Setting> written;
    private final List<String> warnings;
    private final List<String> notes;
    private final List<Path> filesWithSecrets;

    AgentSettings(
            Map<Setting, Object> values,
            Set<Setting> written,
            List<String> warnings,
            List<String> notes,
            List<Path> filesWithSecrets) {
        this.values = values;
        this.written = written;
        this.warnings = warnings;
        this.notes = notes;
        this.filesWithSecrets = filesWithSecrets;
    }

    /**
     * Returns these settings with the reloadable values of the others. HTTP keeps its address during a reload. So if the others
     * turn HTTP off or move it to loopback and have no token, the old token stays. It also stays if they replace
     * it with an access file, which needs a restart. Likewise, {@code rpc_auth} stays unless another token for RPC replaces it.
     */
    public AgentSettings reloaded(AgentSettings others) {
        Map<Setting, Object> changed = new EnumMap<>(values);
        boolean keepsToken = has(Setting.HTTP_TOKEN)
                && !others.has(Setting.HTTP_TOKEN)
                && !has(Setting.HTTP_ACCESS_FILE)
                && httpListeners().stream()
                        .anyMatch(listener -> !others.has(listener)
                                || others.has(Setting.HTTP_ACCESS_FILE)
                                || !address(listener).resolved().getAddress().isLoopbackAddress());
        for (Setting setting : Setting.values()) {
            boolean kept =
                    setting == Setting.RPC_AUTH ? !others.guardsRpc() : setting == Setting.HTTP_TOKEN && keepsToken;
            if (setting.row().reloaded && !kept) {
                changed.remove(setting);
                if (others.has(setting)) {
                    changed.put(setting, others.value(setting, Object.class));
                }
            }
        }
        return new AgentSettings(changed, written, warnings, notes, filesWithSecrets);
    }

    /** Returns the keys of the settings that differ in the others, and that only a restart changes. */
    public List<String> needingRestart(AgentSettings others) {
        return Stream.of(Setting.values())
                .filter(setting -> (!setting.row().reloaded || setting == Setting.RPC_AUTH)
                        && !setting.key().isEmpty())
                // Keys change at run time, so the caller compares them with the node's.
                .filter(setting -> setting != Setting.ENCRYPT)
                .filter(setting -> setting.kind() != Kind.DEFINITIONS
                        && !Objects.equals(values.get(setting), others.values.get(setting)))
                .map(Setting::key)
                .toList();
    }

    /** Returns whether a setting names a token for RPC. */
    boolean guardsRpc() {
        return has(Setting.RPC_AUTH) || has(Setting.TOKEN_FILE);
    }

    /** Returns whether the key is given as {@code none}. */
    public boolean declinesKey() {
        return !isDefault(Setting.ENCRYPT) && !has(Setting.ENCRYPT);
    }

    /** Returns whether the key is the Debian package's, which only keeps other local users out. */
    public boolean hasLocalKey() {
        return has(Setting.ENCRYPT) && isDefault(Setting.ENCRYPT) && !has(Setting.KEYRING_FILE);
    }

    /** Returns whether the operator has set a single key, rather than a keyring. */
    public boolean hasFixedKey() {
        return has(Setting.ENCRYPT) && !isDefault(Setting.ENCRYPT) && !has(Setting.KEYRING_FILE);
    }

    /** Returns the addresses of HTTP that are in use and that tokens protect. */
    List<Setting> httpListeners() {
        return Stream.of(Setting.HTTP_ADDR, Setting.CONSUL_ADDR)
                .filter(this::has)
                .toList();
    }

    /** Returns the warnings for the operator, one line each. */
    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** Returns advice that is worth a line when the files are checked, but not at every start. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** Returns the configuration files that held a key or a token at the start, even one that a later source replaced. */
    public List<Path> filesWithSecrets() {
        return List.copyOf(filesWithSecrets);
    }

    /** Returns whether the setting has a value, given or by default, other than {@code off}. */
    public boolean has(Setting setting) {
        return values.containsKey(setting);
    }

    /** Returns whether no file, flag or variable named the setting at the start. */
    public boolean isDefault(Setting setting) {
        return !written.contains(setting);
    }

    /** Returns the value of a setting, which must have one. */
    public <T> T value(Setting setting, Class<T> type) {
        Object value = values.get(setting);
        if (value == null) {
            throw new IllegalStateException(setting + " has no value");
        }
        return type.cast(value);
    }

    /** Returns a text; empty for none. */
    public String text(Setting setting) {
        return has(setting) ? value(setting, String.class) : "";
    }

    public boolean on(Setting setting) {
        return value(setting, Boolean.class);
    }

    public int number(Setting setting) {
        return Math.toIntExact(longNumber(setting));
    }

    public long longNumber(Setting setting) {
        return value(setting, Long.class);
    }

    public Duration time(Setting setting) {
        return value(setting, Duration.class);
    }

    /** Returns an address. Its host is empty if only a port was written. */
    public HostPort address(Setting setting) {
        return value(setting, HostPort.class);
    }

    public Path file(Setting setting) {
        return value(setting, Path.class);
    }

    /** Returns a list; empty for none. */
    @SuppressWarnings("unchecked") // Its row in the table makes them.
    public <T> List<T> list(Setting setting) {
        return has(setting) ? value(setting, List.class) : List.of();
    }

    /** Returns the datacenter that keeps other clusters out, or an empty text. */
    public String announcedDatacenter() {
        return isDefault(Setting.DATACENTER) || on(Setting.ALLOW_MIXED_DATACENTERS) ? "" : text(Setting.DATACENTER);
    }

    @SuppressWarnings("unchecked")
    public Map<String, String> tags() {
        return has(Setting.TAGS) ? value(Setting.TAGS, Map.class) : Map.of();
    }

    /** Returns the services and checks that the files define. */
    public ConfiguredServices services() {
        return has(Setting.SERVICES) ? value(Setting.SERVICES, ConfiguredServices.class) : ConfiguredServices.NONE;
    }

    /** Returns which instances DNS answers with. */
    public DnsOptions dnsOptions() {
        return new DnsOptions(
                on(Setting.DNS_ONLY_PASSING), number(Setting.DNS_A_RECORD_LIMIT), number(Setting.DNS_UDP_ANSWER_LIMIT));
    }

    /** Returns who may register a check that runs a program. */
    public ScriptChecks scriptChecks() {
        if (on(Setting.ENABLE_SCRIPT_CHECKS)) {
            return ScriptChecks.ALL;
        }
        return on(Setting.ENABLE_LOCAL_SCRIPT_CHECKS) ? ScriptChecks.LOCAL : ScriptChecks.OFF;
    }

    /** Returns the settings of the membership protocol. */
    public Config config() {
        ConfigBuilder config = preset().toBuilder()
                .leaveTimeout(time(Setting.BROADCAST_TIMEOUT))
                .guards(number(Setting.GUARDS))
                .heartbeats(heartbeats());
        if (has(Setting.RECONNECT_INTERVAL)) {
            config.reconnectInterval(time(Setting.RECONNECT_INTERVAL));
        }
        if (has(Setting.RECONNECT_TIMEOUT)) {
            config.reapFailedAfter(time(Setting.RECONNECT_TIMEOUT));
        }
        if (has(Setting.TOMBSTONE_TIMEOUT)) {
            config.reapLeftAfter(time(Setting.TOMBSTONE_TIMEOUT));
        }
        return config.build();
    }

    private Config preset() {
        return switch (text(Setting.PROFILE).toLowerCase(Locale.ROOT)) {
            case "wan" -> Config.wan();
            case "local" -> Config.local();
            default -> Config.lan();
        };
    }

    private HeartbeatConfig heartbeats() {
        HeartbeatConfig heartbeats = HeartbeatConfig.DEFAULTS
                .withDetector(word(Setting.DETECTOR, HeartbeatConfig.Detector.class))
                .withInterval(time(Setting.HEARTBEAT_INTERVAL))
                .withFanout(number(Setting.HEARTBEAT_FANOUT))
                .withSubsetBytes(number(Setting.HEARTBEAT_SUBSET_BYTES))
                .withThreshold(number(Setting.PHI_THRESHOLD))
                .withWindow(number(Setting.PHI_WINDOW))
                .withLeastDeviation(time(Setting.PHI_LEAST_DEVIATION))
                .withAcceptablePause(time(Setting.PHI_ACCEPTABLE_PAUSE));
        return has(Setting.HEARTBEAT_TIMEOUT) ? heartbeats.withTimeout(time(Setting.HEARTBEAT_TIMEOUT)) : heartbeats;
    }

    /** Returns the limits of events and queries. */
    public SerfConfig serf() {
        return SerfConfig.DEFAULTS
                .withUserEventBytes(number(Setting.USER_EVENT_SIZE_LIMIT))
                .withQueryBytes(number(Setting.QUERY_SIZE_LIMIT))
                .withAnswerBytes(number(Setting.QUERY_RESPONSE_SIZE_LIMIT))
                .withCoordinates(!on(Setting.DISABLE_COORDINATES));
    }

    /** Returns the keys, label and compression of messages. */
    public WireConfig wire() {
        WireConfig.Builder wire = new WireConfig.Builder()
                .verifyIncoming(on(Setting.VERIFY_INCOMING))
                .verifyOutgoing(on(Setting.VERIFY_OUTGOING))
                .label(text(Setting.LABEL))
                .skipInboundLabelCheck(on(Setting.SKIP_INBOUND_LABEL_CHECK))
                .compress(on(Setting.ENABLE_COMPRESSION));
        return has(Setting.ENCRYPT)
                ? wire.keyring(value(Setting.ENCRYPT, Keyring.class)).build()
                : wire.build();
    }

    /** Returns the settings of shared state. One member's fetch gets at most half of the rate, so that others are not starved. */
    public StateConfig state() {
        StateConfig paced = StateConfig.DEFAULTS;
        if (has(Setting.STATE_RATE)) {
            paced = paced.withRate(longNumber(Setting.STATE_RATE));
        } else if (text(Setting.PROFILE).equalsIgnoreCase("wan")) {
            paced = paced.withRate(WAN_STATE_RATE);
        }
        return paced.with(state -> {
            state.enabled = on(Setting.STATE);
            state.mode = word(Setting.STATE_MODE, StateConfig.Mode.class);
            state.fanout = number(Setting.STATE_FANOUT);
            state.exchangeNanos = time(Setting.STATE_INTERVAL).toNanos();
            state.maxEntries = number(Setting.STATE_MAX_ENTRIES);
            state.maxBytes = longNumber(Setting.STATE_MAX_BYTES);
            state.maxValueBytes = number(Setting.STATE_MAX_VALUE);
            state.graceNanos = time(Setting.STATE_GRACE).toNanos();
        });
    }

    /** Returns the enum constant that the setting names, with dashes for underscores. */
    private <E extends Enum<E>> E word(Setting setting, Class<E> type) {
        return Enum.valueOf(type, text(setting).toUpperCase(Locale.ROOT).replace('-', '_'));
    }
}
