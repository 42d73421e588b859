package dev.hearsay.agent.config;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns Consul's keys for HTTPS into settings. As in Consul, {@code tls.https} overrides {@code tls.defaults}, which
 * overrides the old keys at the top level.
 *
 * @param parts the values by their keys in lower case
 */
record ConsulTls(Map<String, RawValue> parts, SettingsBuilder settings, Mistakes mistakes) {
    /** The keys that it understands. */
    static final String KEYS = """
            cert_file key_file ca_file verify_incoming verify_incoming_https tls_min_version
            tls.defaults.cert_file tls.defaults.key_file tls.defaults.ca_file tls.defaults.verify_incoming
            tls.defaults.tls_min_version tls.https.cert_file tls.https.key_file tls.https.ca_file
            tls.https.verify_incoming tls.https.tls_min_version tls.https.verify_outgoing""";

    /** The keys that ask for protection between agents. */
    static final String AGENT_KEYS = """
            verify_incoming verify_incoming_rpc verify_outgoing verify_server_hostname tls.defaults.verify_incoming
            tls.defaults.verify_outgoing tls.defaults.verify_server_hostname tls.internal_rpc.verify_incoming
            tls.internal_rpc.verify_outgoing tls.internal_rpc.verify_server_hostname""";

    boolean hasPort(String key) {
        RawValue port = parts.get(key);
        return port != null && !port.text().matches("0|-.*");
    }

    void apply() throws ConfigException {
        checkAgents();
        RawValue port = parts.get("ports.https");
        if (port == null || !hasPort("ports.https")) {
            for (String key : KEYS.split("\\s+", -1)) {
                RawValue unused = parts.get(key);
                boolean forAgents = List.of(AGENT_KEYS.split("\\s+", -1)).contains(key);
                if (unused != null && !forAgents && !unused.text().equalsIgnoreCase("false")) {
                    throw new ConfigException(unused.origin() + " needs ports.https. "
                            + (settings.last(Setting.TLS_CERT) == null
                                    ? "For TLS between agents, set tls_cert"
                                    : "TLS between agents uses tls_cert, so remove it"));
                }
            }
            return;
        }
        if (hasPort("ports.http")) {
            throw new ConfigException(port.origin() + ": Consul's API has one port here: set ports.http to -1");
        }
        RawValue version = find("tls_min_version");
        if (version != null && !version.text().matches("(?i)TLS_AUTO|TLSv1_[012]|tls1[012]")) {
            throw version.invalid("HTTPS accepts TLS 1.2 and 1.3: write TLSv1_2");
        }
        settings.take(port.as(Setting.HTTPS, "true"));
        adopt("cert_file", Setting.HTTPS_CERT);
        adopt("key_file", Setting.HTTPS_KEY);
        if (settings.last(Setting.HTTPS_CERT) == null && settings.last(Setting.TLS_CERT) == null) {
            throw new ConfigException(port.origin() + " needs cert_file and key_file");
        }
        if (isOn(find("verify_incoming")) || isOn(parts.get("verify_incoming_https"))) {
            adopt("ca_file", Setting.HTTPS_CLIENT_CA);
            if (settings.last(Setting.HTTPS_CLIENT_CA) == null) {
                throw new ConfigException(port.origin() + ": verify_incoming needs ca_file");
            }
        }
    }

    private void checkAgents() throws ConfigException {
        for (String key : AGENT_KEYS.split("\\s+", -1)) {
            RawValue value = parts.get(key);
            if (value != null && isOn(value) && settings.last(Setting.TLS_CERT) == null) {
                throw new ConfigException(
                        value.origin() + " asks for TLS between agents: set tls_cert, tls_key, tls_ca and tls_peers");
            }
        }
    }

    private static boolean isOn(@Nullable RawValue value) throws ConfigException {
        if (value != null && !value.text().matches("(?i)true|false")) {
            throw value.invalid("write true or false");
        }
        return value != null && value.on();
    }

    private void adopt(String key, Setting setting) {
        RawValue value = find(key);
        RawValue own = settings.last(setting);
        if (value != null && own != null) {
            mistakes.warn(own.origin() + " overrides " + value.origin());
        } else if (value != null) {
            settings.take(value.as(setting, value.text()));
        }
    }

    private @Nullable RawValue find(String key) {
        return parts.getOrDefault("tls.https." + key, parts.getOrDefault("tls.defaults." + key, parts.get(key)));
    }
}
