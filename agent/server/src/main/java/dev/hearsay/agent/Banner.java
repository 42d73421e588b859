package dev.hearsay.agent;

import dev.hearsay.TransportMode;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.SecuritySettings;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.consul.ConsulServer;
import dev.hearsay.agent.http.HttpServer;
import dev.hearsay.agent.http.server.Dispatcher;
import dev.hearsay.api.Cluster;
import dev.hearsay.node.text.HostPort;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.util.Locale;

/** Prints the summary that an agent shows once it runs, in Serf's layout. */
final class Banner {
    private Banner() {}

    static void print(
            PrintStream out, AgentSettings settings, Cluster cluster, InetSocketAddress rpc, HttpServers http) {
        out.println("==> Hearsay agent running!");
        HostPort bind = settings.address(Setting.BIND);
        row(out, "Node name", "'" + cluster.self().name() + "'");
        row(out, "Bind addr", "'" + bind + "'");
        HostPort advertised = HostPort.of(cluster.self().address());
        if (!advertised.equals(bind)) {
            row(out, "Advertise addr", "'" + advertised + "'");
        }
        row(out, "RPC addr", listening(rpc));
        HttpServer all = http.all();
        row(out, "HTTP addr", all == null ? "off" : listening(all.address()));
        ConsulServer consul = http.consul();
        if (consul != null) {
            row(out, "Consul addr", listening(consul.address()));
        }
        Dispatcher probes = http.probes();
        if (probes != null) {
            row(out, "Probe addr", listening(probes.address()));
        }
        SecuritySettings security = new SecuritySettings(settings);
        boolean tls = settings.has(Setting.TLS_CERT);
        if (security.https()) {
            row(out, "HTTPS", "true");
        }
        if (security.transport() != TransportMode.UDP) {
            row(out, "Transport", security.transport().name().toLowerCase(Locale.ROOT) + (tls ? ", mutual TLS" : ""));
        }
        row(out, "Encrypted", String.valueOf(settings.has(Setting.ENCRYPT) || security.requiresTls()));
        row(out, "Snapshot", String.valueOf(settings.has(Setting.SNAPSHOT)));
        row(out, "Profile", settings.text(Setting.PROFILE));
        row(out, "Message Compression Enabled", String.valueOf(settings.on(Setting.ENABLE_COMPRESSION)));
        if (settings.has(Setting.DISCOVER)) {
            row(out, "mDNS cluster", settings.text(Setting.DISCOVER));
        }
    }

    /** Adds the row of an optional listener. */
    static void listener(PrintStream out, String name, InetSocketAddress at) {
        row(out, name, listening(at));
    }

    /** Formats a listening address. The wildcard is shown as users write it, not as Java's IPv6 zeros. */
    private static String listening(InetSocketAddress at) {
        return "'"
                + (at.getAddress().isAnyLocalAddress()
                        ? "0.0.0.0:" + at.getPort()
                        : HostPort.of(at).toString()) + "'";
    }

    private static void row(PrintStream out, String name, String value) {
        out.printf("%31s: %s%n", name, PlainText.line(value));
    }
}
