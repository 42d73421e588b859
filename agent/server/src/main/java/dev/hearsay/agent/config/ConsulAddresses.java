package dev.hearsay.agent.config;

import dev.hearsay.agent.ValueParser;
import dev.hearsay.net.host.AddressChoice;
import dev.hearsay.net.host.Interfaces;
import dev.hearsay.net.host.LocalAddress;
import dev.hearsay.node.text.HostPort;
import java.net.SocketException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts an agent's addresses together from Consul's keys, which give hosts and ports separately, perhaps in several files. Used once.
 *
 * <p>Consul's API and DNS are on by default in Consul. So they are here, on loopback, once a file has any key that only Consul has.
 */
final class ConsulAddresses {
    private static final int CONSUL_GOSSIP_PORT = 8301;
    private static final Pattern TEMPLATE =
            Pattern.compile("\\{\\{\\s*(?:GetPrivateIP|GetInterfaceIP\\s+[\"`]([^\"`]+)[\"`])\\s*}}");

    private final Map<String, RawValue> parts = new HashMap<>();
    private final Mistakes mistakes;
    private boolean wanted;

    ConsulAddresses(Mistakes mistakes) {
        this.mistakes = mistakes;
    }

    /** Notes that a file has one of Consul's keys. */
    void want() {
        wanted = true;
    }

    /** Takes a host, a port or a key of TLS. A later one replaces an earlier one. */
    void take(RawValue part) {
        parts.put(part.name().toLowerCase(Locale.ROOT), part);
    }

    /** Sets the addresses that Hearsay's own keys and flags have not set. Call it after those. */
    void addTo(SettingsBuilder settings) {
        if (wanted) {
            mistakes.check(() -> add(settings, Setting.BIND, "ports.serf_lan", "serf_lan", "bind_addr"));
            mistakes.check(() -> add(settings, Setting.ADVERTISE, "", "advertise_addr"));
            ConsulTls tls = new ConsulTls(parts, settings, mistakes);
            mistakes.check(tls::apply);
            String scheme = tls.hasPort("ports.https") ? "https" : "http";
            mistakes.check(
                    () -> add(settings, Setting.CONSUL_ADDR, "ports." + scheme, "addresses." + scheme, "client_addr"));
            mistakes.check(() -> add(settings, Setting.DNS_ADDR, "ports.dns", "addresses.dns", "client_addr"));
            warnOfConsulsPort(settings);
            noteDifferences(settings);
        }
    }

    private static void noteDifferences(SettingsBuilder settings) {
        if (settings.last(Setting.LEAVE_ON_TERMINATE) == null) {
            settings.note(
                    "unlike Consul's clients, this agent does not leave on SIGTERM, so a retired host stays listed as failed, with critical instances. Set leave_on_terminate to true to leave");
        }
        settings.note(
                "if you keep Consul's systemd unit with Type=notify, add NotifyAccess=all, or every start times out");
    }

    /** The first of the hosts' keys that is set counts. */
    private void add(SettingsBuilder settings, Setting setting, String portKey, String... hostKeys)
            throws ConfigException {
        RawValue host = Stream.of(hostKeys)
                .map(parts::get)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        RawValue port = parts.get(portKey);
        RawValue origin = host == null ? port : host;
        boolean client = setting == Setting.CONSUL_ADDR || setting == Setting.DNS_ADDR;
        RawValue own = settings.last(setting);
        if (own != null) {
            if (origin != null && !own.byFlag()) {
                mistakes.warn(own.origin() + " overrides " + origin.origin());
            }
        } else if (origin == null) {
            if (client) {
                settings.initially(setting, "127.0.0.1");
            }
        } else if (client && port != null && port.text().startsWith("-")) {
            settings.take(port.as(setting, "off"));
        } else {
            String name = host == null ? (client ? "127.0.0.1" : "") : host.parse(host.text(), ConsulAddresses::host);
            if (setting == Setting.CONSUL_ADDR && List.of("0.0.0.0", "::").contains(name) && !hasToken(settings)) {
                mistakes.warn(
                        origin.origin()
                                + ": Consul's API listens on 127.0.0.1 only, because other addresses need a token. Set token_file");
                name = "127.0.0.1";
            }
            settings.take(origin.as(setting, port == null ? name : new HostPort(name, port(port)).toString()));
        }
    }

    private static boolean hasToken(SettingsBuilder settings) {
        return settings.last(Setting.HTTP_TOKEN) != null
                || settings.last(Setting.HTTP_TOKEN_FILE) != null
                || settings.last(Setting.TOKEN_FILE) != null
                || settings.last(Setting.HTTP_ACCESS_FILE) != null;
    }

    private static int port(RawValue port) throws ConfigException {
        return port.parse(port.text(), text -> (int) ValueParser.number(text, 1, 0xFFFF));
    }

    /** Evaluates the two common templates of go-sockaddr. */
    private static String host(String text) {
        Matcher template = TEMPLATE.matcher(text.strip());
        if (template.matches()) {
            return lookUp(template.group(1));
        }
        if (text.contains("{{")) {
            throw new IllegalArgumentException("write an address, {{ GetPrivateIP }} or {{ GetInterfaceIP \"NAME\" }}");
        }
        HostPort address = HostPort.parse(text.strip(), -1);
        if (address.port() != -1 || address.host().matches(".*[\\s/].*")) {
            throw new IllegalArgumentException("write one IP address, and its port under ports");
        }
        return address.host();
    }

    /** Returns the address of the interface; without one, this machine's first private address. */
    private static String lookUp(@Nullable String iface) {
        try {
            List<LocalAddress> found = iface != null
                    ? Interfaces.addresses(iface)
                    : Interfaces.addresses().stream()
                            .filter(each -> each.ip().isSiteLocalAddress())
                            .sorted(Comparator.comparing(each -> each.link() == LocalAddress.Link.BRIDGE))
                            .limit(1)
                            .toList();
            return AddressChoice.ofOne(found).stream()
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("this machine has no such address"))
                    .host();
        } catch (SocketException e) {
            throw new IllegalArgumentException("the interface cannot be read: " + e.getMessage(), e);
        }
    }

    private void warnOfConsulsPort(SettingsBuilder settings) {
        RawValue seeds = settings.last(Setting.RETRY_JOIN);
        if (seeds != null
                && !parts.containsKey("ports.serf_lan")
                && seeds.texts().stream().anyMatch(seed -> seed.endsWith(":" + CONSUL_GOSSIP_PORT))) {
            mistakes.warn(
                    seeds.origin() + " has port 8301, but agents listen on 7946 unless ports.serf_lan says otherwise");
        }
    }
}
