package dev.hearsay.agent.config;

import static dev.hearsay.agent.config.SettingRow.address;
import static dev.hearsay.agent.config.SettingRow.choice;
import static dev.hearsay.agent.config.SettingRow.definitions;
import static dev.hearsay.agent.config.SettingRow.file;
import static dev.hearsay.agent.config.SettingRow.list;
import static dev.hearsay.agent.config.SettingRow.number;
import static dev.hearsay.agent.config.SettingRow.onOff;
import static dev.hearsay.agent.config.SettingRow.pairs;
import static dev.hearsay.agent.config.SettingRow.text;
import static dev.hearsay.agent.config.SettingRow.time;

import dev.hearsay.agent.handler.HandlerSpec;
import dev.hearsay.agent.log.LogLevel;
import dev.hearsay.agent.log.Syslog;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.agent.state.TokenFile;
import dev.hearsay.core.HeartbeatConfig;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.detector.Guards;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.net.Confinement;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.text.DatacenterName;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.Trailer;
import dev.hearsay.wire.WireConfig;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table of an agent's settings. A row has the key, the flag, the default, the rule and the help text. Keys and flags are
 * Serf's, where Serf has them. Help, man pages, completion, the example file and the table in {@code docs/reference/configuration.md} are
 * generated from these rows.
 *
 * <p>To add a setting, add a row here and read it from {@link AgentSettings}.
 */
@SuppressWarnings("ImmutableEnumChecker") // A row does not change once it stands here.
public enum Setting {
    NODE(text("node_name", "")
            .flag("-node", "NAME", "Name of this member, unique in the cluster. Default: the name of this host.")
            .example("web-1")),
    BIND(
            address("bind", ":7946", 7946)
                    .flag(
                            "-bind",
                            "HOST[:PORT]",
                            "Where to listen, UDP and TCP. IPv6: [::1]:7946. Without a host: all interfaces with -encrypt or TLS, else loopback.")),
    IFACE(text("interface", "")
            .flag(
                    "-iface",
                    "NAME",
                    "Listens on the address of this network interface, instead of -bind or to verify it.")
            .example("eth0")),
    ADVERTISE(address("advertise", "", 0)
            .flag(
                    "-advertise",
                    "HOST[:PORT]",
                    "Where others reach this member, if not where it listens: an address, or a name looked up once.")
            .example("192.0.2.10:7946")),
    ENVIRONMENT(
            onOff("", false)
                    .flag(
                            "-environment",
                            "Reads HEARSAY_NAME, HEARSAY_ADVERTISE, HEARSAY_SEEDS, HEARSAY_BOOTSTRAP, HEARSAY_VOTERS, "
                                    + "HEARSAY_LABEL, HEARSAY_PROBE_ADDR and HEARSAY_TAGS_KEY. Files and flags override them. HEARSAY_ENCRYPT is always read.")),
    CONFIG(list("", RawValue::texts)
            .alias("-config-dir")
            .flag(
                    "-config-file",
                    "PATH",
                    "Reads settings from a file, or from all .json, .hcl, .yaml and .yml files of a directory. May be "
                            + "repeated. Flags override files.")),
    JOIN(list("start_join", value -> value.addresses(7946))
            .flag(
                    "-join",
                    "ADDR",
                    "A member to join through. May be repeated. If none answers, the agent exits with 1.")
            .key("Members to join through at the start. If none answers, the agent exits with 1.")
            .example("[192.0.2.11, 192.0.2.12]")),
    REPLAY(onOff("replay_on_join", false).flag("-replay", "Replays recent user events when joining at the start.")),
    RETRY_JOIN(list("retry_join", value -> value.addressesAndCommands(7946))
            .flag(
                    "-retry-join",
                    "ADDR",
                    "A member to join through, retried while the agent runs, or exec=COMMAND that prints members. May be repeated.")
            .key("Members to join through, retried while the agent runs. exec=COMMAND runs a command that prints them.")
            .example("[192.0.2.11, 192.0.2.12]")),
    RETRY_INTERVAL(time("retry_interval", "5s")
            .raisedToOneSecond("RetryInterval")
            .flag("-retry-interval", "TIME", "How long to wait between attempts of -retry-join; at least 1s.")),
    RETRY_MAX(number("retry_max_attempts", "0", 0, 1_000_000)
            .flag("-retry-max", "N", "Exits with 1 after this many attempts of -retry-join. 0: no limit.")),
    JOIN_WAIT(time("join_wait", "15s")
            .zeroCounts()
            .rule(time -> time.compareTo(Duration.ofDays(1)) <= 0, "must be at most 24h")
            .flag(
                    "-join-wait",
                    "TIME",
                    "The least time for which the agent looks for a running cluster before it bootstraps a new one.")),
    BOOTSTRAP(
            choice("bootstrap", "auto", "auto|majority|never|always")
                    .flag(
                            "-bootstrap",
                            "Whether to bootstrap a new cluster if no ready member is found. auto: once most seeds answer, or if the agent and all seeds are on loopback.")),
    VOTERS(list("voters", RawValue::voters)
            .flag("-voters", "NAME,...", "The members that vote on leases, usually three. The same on all members.")
            .example("[web-1, web-2, web-3]")),
    LEASE_GROUP(text("lease_group", "")
            .as(name -> Voters.NONE.withGroup(name).group())
            .flag("-lease-group", "NAME", "The group whose leases this agent takes. Each group has its own voters.")
            .example("billing")),
    MAX_LEASE_TERM(time("max_lease_term", "5s")
            .rule(Voters::allowsTerm, "must be 5s to 5m")
            .flag("-max-lease-term", "TIME", "The longest term of a lease, up to 5m. The same in the whole group.")),
    DISCOVER(text("discover", "")
            .flag("-discover", "NAME", "Finds other members with the same NAME by multicast DNS, and joins them.")
            .example("my-cluster")),
    MDNS_IFACE(text("mdns.interface", "")
            .flag("-mdns-iface", "NAME", "The network interface for -discover. Default: that of -iface.")
            .example("eth0")),
    MDNS_DISABLE_IPV4(onOff("mdns.disable_ipv4", false).flag("-mdns-disable-ipv4", "Does not use IPv4 for -discover.")),
    MDNS_DISABLE_IPV6(onOff("mdns.disable_ipv6", false).flag("-mdns-disable-ipv6", "Does not use IPv6 for -discover.")),
    TAGS(pairs("tags")
            .reloaded()
            .flag("-tag", "KEY=VALUE", "Sets a tag, which all members can read. May be repeated.")
            .key("Tags that describe this member. All members can read them.")
            .example("{role: web, rack: a1}")),
    ROLE(text("role", "")
            .reloaded()
            .flag("-role", "ROLE", "The same as -tag role=ROLE, which it overrides.")
            .key("The same as the tag role, which it overrides.")
            .example("web")),
    TAGS_FILE(file("tags_file")
            .flag(
                    "-tags-file",
                    "FILE",
                    "Keeps tags that a command changes, for the next start. Not together with -tag or the key tags.")
            .key("Keeps tags that a command changes, for the next start. Not together with tags.")
            .example("/var/lib/hearsay/tags.json")),
    PROFILE(choice("profile", "lan", "lan|wan|local").flag("-profile", "Timings for the network between the members.")),
    RPC_ADDR(address("rpc_addr", "127.0.0.1:7373", 7373)
            .flag("-rpc-addr", "HOST:PORT", "Where to listen for commands. Beyond loopback it needs a token.")),
    TOKEN_FILE(file("token_file")
            .protects()
            .reloaded()
            .flag(
                    "-token-file",
                    "FILE",
                    "A file with an admin token of 16 to 1,024 characters, for RPC and HTTP. Default: no token.")
            .key(
                    "A file with an admin token of 16 to 1,024 characters, for RPC and HTTP. Without any token, every local user controls the agent.")
            .example("/etc/hearsay/token")),
    RPC_AUTH(text("rpc_auth", "")
            .secret()
            .reloaded()
            .flag(
                    "-rpc-auth",
                    "TOKEN",
                    "An admin token for commands, as in Serf. HTTP then needs a token too, or must be off.")),
    HTTP_ADDR(address("http_addr", "127.0.0.1:7474", 7474)
            .orOff()
            .flag(
                    "-http-addr",
                    "HOST:PORT|off",
                    "Where to answer HTTP. Beyond loopback it needs a token. off: nowhere.")),
    HTTP_TOKEN(text("http_token", "")
            .as(TokenFile::checked)
            .secret()
            .reloaded()
            .flag("-http-token", "TOKEN", "An admin token of 16 to 1,024 characters for HTTP. Needs -rpc-auth.")),
    HTTP_TOKEN_FILE(file("http_token_file")
            .protects()
            .reloaded()
            .flag(
                    "-http-token-file",
                    "FILE",
                    "A file with that token, which keeps it out of the process list. Needs -rpc-auth.")
            .example("/etc/hearsay/http-token")),
    HTTP_ACCESS_FILE(file("http_access_file")
            .protects()
            .flag(
                    "-http-access-file",
                    "FILE",
                    "Named tokens, one a line: NAME read|service|admin TOKEN. Read every 5s. Needs -token-file or -rpc-auth.")
            .example("/etc/hearsay/access")),
    HTTPS(onOff("https", false)
            .flag("-https", "Answers only HTTPS at -http-addr and -consul-addr, with -https-cert or else -tls-cert.")),
    HTTPS_CERT(file("https_cert")
            .protects()
            .flag("-https-cert", "FILE", "The certificate for HTTPS, in the forms of -tls-cert. Implies -https.")
            .example("/etc/hearsay/https/tls.crt")),
    HTTPS_KEY(file("https_key")
            .flag("-https-key", "FILE", "The key of -https-cert, in PEM.")
            .example("/etc/hearsay/https/tls.key")),
    HTTPS_CLIENT_CA(file("https_client_ca")
            .protects()
            .flag(
                    "-https-client-ca",
                    "FILE",
                    "Clients of HTTPS need a certificate from one of these CAs, besides any token.")
            .example("/etc/hearsay/https/ca.crt")),
    PROBE_ADDR(text("probe_addr", "off")
            .as(text -> HostPort.of(HostPort.parse(text, 7475).resolved()))
            .orOff()
            .flag(
                    "-probe-addr",
                    "HOST:PORT|off",
                    "Where to answer /livez, /readyz and /metrics, without a token, for Kubernetes and Prometheus.")),
    SERVICE(definitions("service")
            .key("A service that this member offers, in Consul's form.")
            .example("{name: web, port: 8080, check: {http: 'http://localhost:8080/health', interval: 10s}}")),
    SERVICES(definitions("services")
            .key("Several services.")
            .example("[{name: db, port: 5432}, {name: cache, port: 6379}]")),
    CHECK(definitions("check")
            .key("A health check of the whole member, or of the service that it names.")
            .example("{name: ssh, tcp: 'localhost:22', interval: 10s}")),
    CHECKS(definitions("checks").key("Several checks.").example("[{name: backup, ttl: 25h}]")),
    SERVICES_FILE(file("services_file")
            .flag(
                    "-services-file",
                    "FILE",
                    "Keeps what clients register, for the next start. Default: beside -snapshot, -state-file or -tags-file.")
            .example("/var/lib/hearsay/snapshot.services")),
    ENABLE_LOCAL_SCRIPT_CHECKS(onOff("enable_local_script_checks", false)
            .flag("-enable-local-script-checks", "Allows checks in configuration files to run programs.")),
    ENABLE_SCRIPT_CHECKS(onOff("enable_script_checks", false)
            .flag(
                    "-enable-script-checks",
                    "Allows all checks to run programs. Every client can then run commands as the agent's user.")),
    CONSUL_ADDR(address("consul_addr", "off", 8500)
            .orOff()
            .flag("-consul-addr", "HOST:PORT|off", "Where to answer Consul's HTTP API, usually 127.0.0.1:8500.")),
    CONSUL_ALLOW_CONSISTENT(
            onOff("consul_allow_consistent", false)
                    .flag(
                            "-consul-allow-consistent",
                            "Answers Consul's ?consistent reads from memory, although they may be stale, instead of with 501.")),
    CONSUL_CONFIRM(
            text("consul_confirm", "auto")
                    .as(Confirm::parse)
                    .orNumber()
                    .flag(
                            "-consul-confirm",
                            "N|all",
                            "How many other members must have a write of Consul's KV before it is answered: a number, all, or both, such as 1,all. auto is one, if there is another member.")),
    DNS_ADDR(address("dns_addr", "off", 8600)
            .orOff()
            .flag("-dns-addr", "HOST:PORT|off", "Where to answer DNS for services, usually 127.0.0.1:8600.")),
    DNS_ONLY_PASSING(onOff("dns_only_passing", false)
            .reloaded()
            .flag("-dns-only-passing", "Leaves instances with a warning out of DNS answers.")),
    DNS_A_RECORD_LIMIT(number("dns_a_record_limit", "0", 0, Integer.MAX_VALUE)
            .zeroCounts()
            .reloaded()
            .key("The most A or AAAA records of a service, chosen at random; 0 for no limit.")),
    DNS_UDP_ANSWER_LIMIT(number("dns_udp_answer_limit", "0", 0, Integer.MAX_VALUE)
            .zeroCounts()
            .reloaded()
            .key("The most records of a DNS answer over UDP without EDNS, chosen at random; 0 for as many as fit.")),
    DATACENTER(text("datacenter", "dc1")
            .as(DatacenterName::parse)
            .flag(
                    "-datacenter",
                    "NAME",
                    "The cluster's name in Consul's API and in DNS. Agents that set different ones do not join.")),
    PREFER(choice("prefer", "none", "none|zone|region")
            .flag("-prefer", "Which instances DNS prefers, by the members' tags zone and region.")),
    ALLOW_MIXED_DATACENTERS(onOff("allow_mixed_datacenters", false)
            .flag(
                    "-allow-mixed-datacenters",
                    "Joins agents of other datacenters, and shares their keys and services.")),
    DNS_DOMAIN(text("domain", "consul")
            .as(Setting::domain)
            .flag("-domain", "NAME", "The DNS domain, as in web.service.consul.")),
    MCP(choice("mcp", "off", "off|read-only|on")
            .flag("-mcp", "Whether POST /mcp offers the task board to AI assistants, who then act as this member.")),
    A2A_CARD(file("a2a_card")
            .flag("-a2a-card", "FILE", "Publishes this A2A agent card in the catalog that every agent serves.")
            .example("/etc/hearsay/agent-card.json")),
    LOG_LEVEL(text("log_level", "info")
            .as(text -> LogLevel.parse(text.equalsIgnoreCase("error") ? "err" : text))
            .reloaded()
            .flag("-log-level", "LEVEL", "The lowest level to log: trace, debug, info, warn or err.")),
    SYSLOG(onOff("enable_syslog", false)
            .flag("-syslog", "Sends the log to syslog, too, through the program 'logger'.")),
    SYSLOG_FACILITY(text("syslog_facility", "LOCAL0").as(Setting::facility).key("The syslog facility of the log.")),
    EVENT_HANDLER(list("event_handlers", value -> value.each(value.texts(), HandlerSpec::parse))
            .reloaded()
            .flag(
                    "-event-handler",
                    "[EVENTS=]SCRIPT",
                    "Runs a script on events. EVENTS is a comma list of member-join, member-leave, member-failed, "
                            + "member-update, member-reap, user[:NAME], query[:NAME]. May be repeated.")
            .key("Scripts to run on events, as EVENTS=SCRIPT. EVENTS is a comma list of member-join, member-leave, "
                    + "member-failed, member-update, member-reap, user[:NAME], query[:NAME].")
            .example("['member-failed,member-leave=/usr/local/bin/page-me']")),
    HANDLER_TIMEOUT(time("handler_timeout", "30s")
            .reloaded()
            .flag("-handler-timeout", "TIME", "Kills an event handler that runs longer.")),
    DATA_DIR(
            file("").flag(
                            "-data-dir",
                            "DIR",
                            "Keeps the peer list, shared state, services, keys and final models in this directory, unless their own flags say otherwise.")),
    MODEL_MAX_BYTES(number("model_max_bytes", "268435456", 1, 1L << 30)
            .flag(
                    "-model-max-bytes",
                    "BYTES",
                    "Longest model that a trainer may post; at most 1073741824, and a fifth of the heap.")),
    SNAPSHOT(file("snapshot_path")
            .flag(
                    "-snapshot",
                    "FILE",
                    "The peer list file: saves the members and the last event seen, to rejoin after a restart without repeating events.")
            .example("/var/lib/hearsay/snapshot")),
    REJOIN(onOff("rejoin_after_leave", false)
            .flag("-rejoin", "Rejoins the members in the peer list file even after a leave.")),
    BROADCAST_TIMEOUT(time("broadcast_timeout", "5s")
            .raisedToOneSecond("BroadcastTimeout")
            .flag("-broadcast-timeout", "TIME", "Longest wait for a leave to be broadcast; at least 1s.")),
    PROTOCOL(
            number("protocol", "5", 2, 5)
                    .inWords("Protocol version must be in range: [2, 5]")
                    .flag(
                            "-protocol",
                            "N",
                            "The protocol version to announce, 2 to 5. Only a cluster with old agents of HashiCorp's Serf needs another.")),
    GUARDS(number("guards", "3", 0, Guards.MAX_WARDS)
            .zeroCounts()
            .flag(
                    "-guards",
                    "N",
                    "How many idle streams to keep to members, so that a killed process is noticed at once.")),
    DETECTOR(choice("detector", "swim", "swim|heartbeat")
            .flag("-detector", "The failure detector: probes, or heartbeats between members that both use them.")),
    HEARTBEAT_INTERVAL(time("heartbeat_interval", "1s")
            .rule(HeartbeatConfig.DEFAULTS::withInterval)
            .flag("-heartbeat-interval", "TIME", "With -detector=heartbeat: how often to send one; at most 10m.")),
    HEARTBEAT_FANOUT(number("heartbeat_fanout", "3", 1, 64)
            .key("With detector=heartbeat: to how many members each one goes, 1 to 64.")),
    HEARTBEAT_SUBSET_BYTES(number("heartbeat_subset_bytes", "1200", 1, 60_000)
            .key("With detector=heartbeat: how many bytes of a packet describe other members, 1 to 60000.")),
    HEARTBEAT_TIMEOUT(time("heartbeat_timeout", "")
            .rule(HeartbeatConfig.DEFAULTS::withTimeout)
            .key("With detector=heartbeat: suspects a member after this time without a heartbeat, regardless of phi.")
            .example("10s")),
    PHI_THRESHOLD(number("phi_threshold", "8", 1, 100)
            .flag(
                    "-phi-threshold",
                    "N",
                    "With -detector=heartbeat: suspects a member when that is wrong once in 10^N times; 1 to 100.")),
    PHI_WINDOW(number("phi_window", "100", 2, HeartbeatConfig.MAX_WINDOW)
            .key("With detector=heartbeat: how many recent heartbeats phi is based on, 2 to 1000.")),
    PHI_LEAST_DEVIATION(time("phi_least_deviation", "100ms")
            .rule(HeartbeatConfig.DEFAULTS::withLeastDeviation)
            .key("With detector=heartbeat: the minimum standard deviation that phi assumes.")),
    PHI_ACCEPTABLE_PAUSE(time("phi_acceptable_pause", "3s")
            .rule(HeartbeatConfig.DEFAULTS::withAcceptablePause)
            .key("With detector=heartbeat: a pause to tolerate, such as a garbage collection.")),
    STATE(
            onOff("state", true)
                    .flag(
                            "-state",
                            "Takes part in the state that all members share: maps, sets, counters, registers, per-member values.")),
    STATE_FILE(file("state_file")
            .flag("-state-file", "FILE", "Saves shared state in this file.")
            .example("/var/lib/hearsay/state")),
    STATE_SYNC(
            onOff("state_sync", true)
                    .flag(
                            "-state-sync",
                            "Answers a write only after fsync. With false, a power cut can lose the last 5 s of the state file.")),
    STATE_MODE(choice("state_mode", "push-then-pull", "push-then-pull|push-pull|push|pull")
            .flag("-state-mode", "How changes of shared state spread.")),
    STATE_FANOUT(number("state_fanout", "4", 1, 32)
            .flag("-state-fanout", "N", "To how many members a change goes in each round; 1 to 32.")),
    STATE_INTERVAL(time("state_interval", "1s")
            .rule(time -> time.toMillis() > 0, "must be 1ms or more")
            .flag("-state-interval", "TIME", "How often to compare shared state with another member.")),
    STATE_RATE(number("state_rate", "", 1 << 10, 1L << 40)
            .flag(
                    "-state-rate",
                    "BYTES",
                    "Maximum bytes of shared state to send per second. Default: what the network carries; with -profile=wan 1048576.")
            .example("1048576")),
    STATE_MAX_ENTRIES(
            number("state_max_entries", "1000000", 1, Integer.MAX_VALUE)
                    .flag(
                            "-state-max-entries",
                            "N",
                            "Maximum entries of shared state, tombstones included. The default shrinks to one for each KiB of heap.")),
    STATE_MAX_BYTES(number("state_max_bytes", "268435456", 1, 1L << 50)
            .flag(
                    "-state-max-bytes",
                    "BYTES",
                    "Maximum memory for shared state. The default shrinks to a third of the heap.")),
    STATE_MAX_VALUE(number("state_max_value", "65536", 1, StateConfig.MOST_VALUE_BYTES)
            .flag("-state-max-value", "BYTES", "Longest value of shared state; at most 1048576.")),
    STATE_GRACE(time("state_grace", "1h")
            .flag(
                    "-state-grace",
                    "TIME",
                    "How long a deletion of shared state is remembered beyond reconnect_timeout.")),
    ENCRYPT(
            text("encrypt_key", "")
                    .as(text -> Confinement.isNoKey(text) ? null : Keyring.of(GossipKey.parse(text)))
                    .secret()
                    .flag(
                            "-encrypt",
                            "KEY",
                            "Encrypts with this key: 16, 24 or 32 bytes in Base64, as keygen prints. none: no key, and open to anyone who reaches the port.")
                    .key(
                            "Encrypts with this key, the same for all members, as 'hearsay keygen' prints it. Without a key or TLS, the agent stays on loopback. none opens it to anyone who reaches the port.")),
    KEYRING_FILE(file("keyring_file")
            .protects()
            .flag(
                    "-keyring-file",
                    "FILE",
                    "Keys as a JSON list, the one that encrypts first; all decrypt. Rewritten when a command changes "
                            + "keys. Not with -encrypt.")
            .example("/var/lib/hearsay/keyring.json")),
    ROTATED_KEYS_FILE(file("rotated_keys_file")
            .flag(
                    "-rotated-keys-file",
                    "FILE",
                    "With -encrypt: keeps keys that a command changes, for the next start. Default: in the data folder.")
            .example("/var/lib/hearsay/hearsay.keys")),
    VERIFY_INCOMING(onOff("encrypt_verify_incoming", true)
            .flag(
                    "-encrypt-verify-incoming",
                    "With keys: whether to refuse what is not encrypted. false only while keys are rolled out.")),
    VERIFY_OUTGOING(onOff("encrypt_verify_outgoing", true)
            .flag(
                    "-encrypt-verify-outgoing",
                    "With keys: whether to encrypt what is sent. false only while keys are rolled out.")),
    TRANSPORT(choice("transport", "", "udp|tcp|mixed")
            .flag(
                    "-transport",
                    "tcp needs no UDP; mixed moves a running cluster there. Default: udp, or tcp with -tls-cert.")
            .example("tcp")),
    TLS_CERT(file("tls_cert")
            .protects()
            .flag(
                    "-tls-cert",
                    "FILE",
                    "Turns on mutual TLS between members: this one's chain in PEM, or PKCS#12. Read every 5s.")
            .example("/etc/hearsay/tls/tls.crt")),
    TLS_KEY(file("tls_key")
            .flag("-tls-key", "FILE", "The key of -tls-cert, in PEM. Omit it for PKCS#12.")
            .example("/etc/hearsay/tls/tls.key")),
    TLS_CA(file("tls_ca")
            .flag("-tls-ca", "FILE", "The CAs that sign the members' certificates.")
            .example("/etc/hearsay/tls/ca.crt")),
    TLS_PEERS(list("tls_peers", RawValue::texts)
            .flag(
                    "-tls-peers",
                    "PATTERN,...",
                    "The DNS, URI or IP names of the certificates that may join. Required with TLS.")
            .example("['*.orders.shop.svc']")),
    TLS_NAME(text("tls_name", "")
            .protects()
            .flag("-tls-name", "TEMPLATE", "Binds each member's name to its certificate, as {member}.orders.shop.svc.")
            .example("'{member}.orders.shop.svc'")),
    TLS_DENY_FILE(file("tls_deny_file")
            .protects()
            .flag("-tls-deny-file", "FILE", "Shuts out the certificates with these names, one a line. Read every 5s.")
            .example("/etc/hearsay/tls/denied")),
    TLS_PASSWORD_FILE(file("tls_password_file")
            .flag("-tls-password-file", "FILE", "A file with the password of PKCS#12 files.")
            .example("/etc/hearsay/tls/password")),
    LABEL(text("label", "")
            .as(Setting::label)
            .flag("-label", "NAME", "Talks only to members with the same label. Agents of HashiCorp's Serf have none.")
            .example("production")),
    SKIP_INBOUND_LABEL_CHECK(onOff("skip_inbound_label_check", false)
            .flag("-skip-inbound-label-check", "Accepts only unlabelled traffic, for networks that strip labels.")),
    ENABLE_COMPRESSION(onOff("enable_compression", false)
            .flag("-enable-compression", "Compresses what is sent. Compressed input is always read.")),
    DISABLE_COMPRESSION(onOff("", false).flag("-disable-compression", "Does not compress, whatever a file says.")),
    ALLOW_CIDR(list("allow_cidr", RawValue::networks)
            .flag(
                    "-allow-cidr",
                    "NETWORK",
                    "Lists only members with an address in this network, as 10.0.0.0/8. May be repeated. Does not filter packets.")
            .key("Lists only members with an address in these networks. Does not filter packets.")
            .example("[192.0.2.0/24]")),
    VALIDATE_NODE_NAMES(onOff("validate_node_names", false)
            .flag(
                    "-validate-node-names",
                    "Lists only members whose name is made of A-Z, a-z, 0-9, - and . and at most 128 long.")),
    DRAIN(time("drain", "0s")
            .zeroCounts()
            .reloaded()
            .flag(
                    "-drain",
                    "TIME",
                    "How long to keep serving after SIGINT or SIGTERM while not ready, so that load balancers notice. A second "
                            + "signal ends that.")),
    SHUTDOWN_TIMEOUT(time("shutdown_timeout", "0s")
            .zeroCounts()
            .flag(
                    "-shutdown-timeout",
                    "TIME",
                    "How long a shutdown may take. The drain gets at most half of this time. Set it below the "
                            + "supervisor's grace period. With 0s the default deadlines apply, which fit 25s.")),
    LEAVE_BUDGET(time("leave_budget", "0s")
            .zeroCounts()
            .flag("-leave-budget", "TIME", "Like -shutdown-timeout, but the time counts from the end of the drain.")),
    RESTART_TIME(
            time("restart_time", "1m")
                    .zeroCounts()
                    .rule(time -> time.toSeconds() <= Trailer.MAX_RESTART_SECONDS, "must be at most 1h")
                    .reloaded()
                    .flag(
                            "-restart-time",
                            "TIME",
                            "How long the others wait before declaring this agent failed when it stops without leaving. At most 1h; 0: no wait.")),
    LEAVE_ON_TERMINATE(onOff("leave_on_terminate", false)
            .reloaded()
            .flag("-leave-on-terminate", "Leaves the cluster on SIGTERM, too, before it stops.")),
    SKIP_LEAVE_ON_INTERRUPT(
            onOff("skip_leave_on_interrupt", false).reloaded().key("Stops on SIGINT without leaving the cluster.")),
    DISABLE_NAME_RESOLUTION(onOff("disable_name_resolution", false)
            .reloaded()
            .key("Keeps running when most members say that its name belongs to another process.")),
    DISABLE_COORDINATES(onOff("disable_coordinates", false)
            .key("Keeps no network coordinates: nobody can estimate round trips to it.")),
    USER_EVENT_SIZE_LIMIT(number("user_event_size_limit", "512", 1, SerfConfig.MAX_USER_EVENT_BYTES)
            .key("Longest user event in bytes, of which its encoding takes 30 to 40; 1 to 9216.")),
    QUERY_SIZE_LIMIT(number("query_size_limit", "1024", 1, SerfConfig.MAX_USER_EVENT_BYTES)
            .key("Longest query in bytes; 1 to 9216.")),
    QUERY_RESPONSE_SIZE_LIMIT(number("query_response_size_limit", "1024", 1, SerfConfig.MAX_USER_EVENT_BYTES)
            .key("Longest answer to a query in bytes; 1 to 9216.")),
    RECONNECT_INTERVAL(time("reconnect_interval", "")
            .key("How often to dial a failed member, in case pings do not reach it. Default: 30s.")
            .example("1m")),
    RECONNECT_TIMEOUT(time("reconnect_timeout", "")
            .key("How long to list a member that has failed. Default: 24h.")
            .example("72h")),
    TOMBSTONE_TIMEOUT(time("tombstone_timeout", "")
            .key("How long to list a member that has left. Default: 24h.")
            .example("72h")),
    STATSITE_ADDR(text("statsite_addr", "")
            .as(Setting::remote)
            .key("A statsite that receives metrics every 10 s, by TCP.")
            .example("192.0.2.20:8125")),
    STATSD_ADDR(text("statsd_addr", "")
            .as(Setting::remote)
            .key("A statsd that receives metrics every 10 s, by UDP.")
            .example("192.0.2.20:8125")),
    MSGPACK_USE_NEW_TIME_FORMAT(onOff("msgpackusenewtimeformat", false).key("Does nothing; Serf has it.")),
    STOP_WITH_PARENT(onOff("", false).flag("-stop-with-parent", ""));

    private static final Map<String, Setting> BY_KEY = Stream.of(values())
            .filter(setting -> !setting.key().isEmpty())
            .collect(Collectors.toUnmodifiableMap(Setting::key, setting -> setting));

    private final SettingRow row;

    Setting(SettingRow row) {
        this.row = row;
    }

    private static String facility(String text) {
        String facility = text.toUpperCase(Locale.ROOT);
        if (!Syslog.isFacility(facility)) {
            throw new IllegalArgumentException("must be a facility of syslog, as LOCAL0, DAEMON or USER");
        }
        return facility;
    }

    private static String label(String text) {
        new WireConfig.Builder().label(text);
        return text;
    }

    /** Parses a domain into lower case without a final dot. The limit leaves room for the labels before it. */
    private static String domain(String text) {
        if (text.length() > 100 || !text.matches("[\\w-]{1,63}(\\.[\\w-]{1,63})*\\.?")) {
            throw new IllegalArgumentException(
                    "write a domain of at most 100 characters, as consul or example.internal");
        }
        return text.replaceFirst("\\.$", "").toLowerCase(Locale.ROOT);
    }

    /** Parses an address that must have both host and port. */
    private static HostPort remote(String text) {
        HostPort address = HostPort.parse(text, 0);
        if (address.host().isEmpty() || address.port() == 0) {
            throw new IllegalArgumentException("write host:port");
        }
        return address;
    }

    /** Returns the setting of this key, or null. As in Serf, letter case is ignored. */
    static @Nullable Setting find(String key) {
        return BY_KEY.get(key.toLowerCase(Locale.ROOT));
    }

    /** Returns whether the name is a prefix of keys, as {@code mdns} is of {@code mdns.interface}. */
    static boolean isGroup(String name) {
        String prefix = name.toLowerCase(Locale.ROOT) + ".";
        return BY_KEY.keySet().stream().anyMatch(key -> key.startsWith(prefix));
    }

    SettingRow row() {
        return row;
    }

    /** Returns its key in a file, with dots for nested objects; empty if only a flag sets it. */
    public String key() {
        return row.key;
    }

    /** Returns its flag, with one dash; empty if it has none. */
    public String flag() {
        return row.flags.isEmpty() ? "" : row.flags.get(0);
    }

    /** Returns its flag and that flag's aliases. */
    public List<String> flags() {
        return row.flags;
    }

    public Kind kind() {
        return row.kind;
    }

    /** Returns its default; empty for none. */
    public String initial() {
        return row.initial;
    }

    /** Returns the placeholder for the flag's value in help; empty for a switch. */
    public String param() {
        return row.param;
    }

    /** Returns the flag's help text, without the default; empty for a hidden flag. */
    public String flagText() {
        return row.flagText;
    }

    /** Returns the key's help text if it differs from the flag's; otherwise empty. */
    public String keyText() {
        return row.keyText;
    }

    /** Returns an example value in YAML; empty for none. */
    public String example() {
        return row.example;
    }
}
