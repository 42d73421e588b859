package dev.hearsay.agent.config;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A key of Consul's agent that is no {@link Setting}, and what becomes of it. The keys are those of Consul's {@code agent/config/config.go}.
 *
 * @param setting the setting that it stands for or contributes to; null for {@link Use#IGNORED} and {@link Use#REFUSED}
 * @param reason why it is ignored or refused, with advice; else empty
 */
record ConsulKey(Use use, @Nullable Setting setting, String reason) {
    /** What an agent does with a key. One that turns its feature off is neither refused nor worth a warning. */
    enum Use {
        /** Another name of a setting. */
        ALIAS,
        /** Another name of a switch or a limit that the agent can do without. A wrong value costs a warning. */
        TUNING,
        /** The host of an address, which {@link ConsulAddresses} puts together. */
        HOST,
        /** The port of such an address. */
        PORT,
        /** A key that {@link ConsulTls} reads. */
        TLS,
        /** Costs a warning: the agent does its work without it. */
        IGNORED,
        /** An error: the agent would be less safe than the file says, or would omit work. */
        REFUSED
    }

    private static final Map<String, ConsulKey> ALL = new HashMap<>();

    static {
        add(Use.ALIAS, Setting.DATA_DIR, "data_dir");
        add(Use.ALIAS, Setting.ENCRYPT, "encrypt");
        add(Use.ALIAS, Setting.TAGS, "node_meta");
        add(Use.ALIAS, Setting.RETRY_MAX, "retry_max");
        add(Use.ALIAS, Setting.ALLOW_CIDR, "serf_lan_allowed_cidrs");
        add(Use.ALIAS, Setting.STATSD_ADDR, "telemetry.statsd_address");
        add(Use.ALIAS, Setting.STATSITE_ADDR, "telemetry.statsite_address");
        add(Use.TUNING, Setting.DNS_ONLY_PASSING, "dns_config.only_passing");
        add(Use.TUNING, Setting.DNS_A_RECORD_LIMIT, "dns_config.a_record_limit");
        add(Use.TUNING, Setting.DNS_UDP_ANSWER_LIMIT, "dns_config.udp_answer_limit");
        add(Use.HOST, Setting.BIND, "bind_addr serf_lan");
        add(Use.HOST, Setting.ADVERTISE, "advertise_addr");
        add(Use.HOST, Setting.CONSUL_ADDR, "client_addr addresses.http addresses.https");
        add(Use.HOST, Setting.DNS_ADDR, "addresses.dns");
        add(Use.PORT, Setting.BIND, "ports.serf_lan");
        add(Use.PORT, Setting.CONSUL_ADDR, "ports.http ports.https");
        add(Use.TLS, Setting.HTTPS, ConsulTls.KEYS + " " + ConsulTls.AGENT_KEYS);
        add(Use.PORT, Setting.DNS_ADDR, "ports.dns");

        add(Use.IGNORED, "Hearsay has no servers, and every member holds the data", """
                server bootstrap_expect autopilot performance rpc server_name ports.server read_replica
                non_voting_server raft_protocol raft_logstore raft_boltdb raft_snapshot_interval raft_snapshot_threshold
                raft_trailing_logs cache discovery_max_stale use_streaming_backend session_ttl_min snapshot_agent""");
        add(Use.IGNORED, "a cluster is one datacenter", """
                primary_datacenter advertise_addr_wan advertise_addr_wan_ipv4 advertise_addr_wan_ipv6 serf_wan ports.serf_wan
                serf_wan_allowed_cidrs gossip_wan reconnect_timeout_wan retry_interval_wan retry_max_wan translate_wan_addrs""");
        add(Use.IGNORED, "Hearsay has no service mesh", """
                ports.grpc ports.grpc_tls addresses.grpc addresses.grpc_tls ports.proxy_min_port ports.proxy_max_port
                ports.sidecar_min_port ports.sidecar_max_port ports.expose_min_port ports.expose_max_port
                enable_central_service_config xds""");
        add(Use.IGNORED, "the dashboard is at http_addr", "ui ui_config ui_dir ui_content_path");
        add(Use.IGNORED, "the log goes to standard output, or with enable_syslog to syslog", """
                log_file log_json log_sublevels log_rotate_bytes log_rotate_duration log_rotate_max_files""");
        add(Use.IGNORED, "metrics are at /metrics of http_addr and probe_addr", "telemetry");
        add(Use.IGNORED, "choose timings with profile", "gossip_lan");
        add(Use.IGNORED, "Hearsay has no namespaces", "dns_config.prefer_namespace");
        add(Use.IGNORED, "send HUP to reload", "auto_reload_config");
        add(Use.IGNORED, "Hearsay has no such setting", """
                dns_config limits node_id disable_host_node_id pid_file enable_debug disable_update_check disable_remote_exec
                disable_anonymous_signature disable_keyring_file disable_http_unprintable_char_filter discard_check_output
                check_output_max_size check_update_interval default_query_time max_query_time advertise_reconnect_timeout
                advertise_addr_ipv4 advertise_addr_ipv6 tagged_addresses locality license_path reporting""");

        add(Use.REFUSED, "Hearsay has no ACLs: protect the API with token_file, and the cluster with encrypt", """
                acl acl_datacenter acl_default_policy acl_down_policy acl_token acl_agent_token acl_master_token acl_ttl""");
        add(
                Use.REFUSED,
                "HTTPS takes cert_file, key_file, ca_file and verify_incoming, and TLS between agents takes tls_cert",
                """
                tls auto_encrypt auto_config ca_path tls_cipher_suites
                tls_prefer_server_cipher_suites enable_agent_tls_for_checks""");
        add(Use.REFUSED, "Hearsay has no service mesh", "connect config_entries");
        add(Use.REFUSED, "a cluster is one datacenter, without WAN gossip or segments", """
                retry_join_wan start_join_wan primary_gateways peering segment segments partition cloud""");
        add(Use.REFUSED, "run 'consul watch' against the agent, or use event_handlers", "watches");
        add(
                Use.REFUSED,
                "DNS answers for one domain: have your resolver forward that",
                "recursors recursor alt_domain");
        add(Use.REFUSED, "put a proxy in front of the API", "http_config unix_sockets audit");
    }

    private static void add(Use use, Setting setting, String keys) {
        add(new ConsulKey(use, setting, ""), keys);
    }

    private static void add(Use use, String reason, String keys) {
        add(new ConsulKey(use, null, reason), keys);
    }

    private static void add(ConsulKey meaning, String keys) {
        for (String key : keys.split("\\s+", -1)) {
            ALL.put(key, meaning);
        }
    }

    /** Returns the meaning of a key in either letter case; null if Consul does not have it. A dot stands for an inner object. */
    static @Nullable ConsulKey find(String key) {
        String name = key.toLowerCase(Locale.ROOT);
        return ALL.getOrDefault(
                name,
                name.matches("(dns_config|telemetry|tls)\\..*") ? ALL.get(name.substring(0, name.indexOf('.'))) : null);
    }

    /** Returns whether the key holds an object whose keys have meanings of their own. */
    static boolean isGroup(String key) {
        String prefix = key.toLowerCase(Locale.ROOT) + ".";
        return ALL.keySet().stream().anyMatch(each -> each.startsWith(prefix));
    }

    /** Returns the keys that have an effect, for advice about a misspelt one. */
    static Stream<String> effective() {
        return ALL.entrySet().stream()
                .filter(key -> key.getValue().setting() != null)
                .map(Map.Entry::getKey)
                .sorted();
    }
}
