package dev.hearsay.agent;

import dev.hearsay.HearsayException;
import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.consul.ConsulHost;
import dev.hearsay.agent.consul.ConsulServer;
import dev.hearsay.agent.http.HttpServer;
import dev.hearsay.agent.http.ProbeServer;
import dev.hearsay.agent.http.server.Dispatcher;
import dev.hearsay.agent.remote.Confirm;
import dev.hearsay.api.Cluster;
import org.jspecify.annotations.Nullable;

/**
 * The agent's HTTP interfaces. Each is null if it is off.
 *
 * @param all the agent's own API and its dashboard
 * @param probes probes and metrics, without a token
 * @param consul Consul's API
 */
record HttpServers(
        @Nullable HttpServer all,
        @Nullable Dispatcher probes,
        @Nullable ConsulServer consul) implements AutoCloseable {

    /**
     * Starts the interfaces that the settings name.
     *
     * @throws HearsayException if an address cannot be bound; then none is left running
     */
    static HttpServers start(Cluster cluster, HttpHost host, Reloading reloading) {
        AgentSettings settings = host.settings();
        HttpServer all =
                ListenFailure.orWarning(settings, Setting.HTTP_ADDR, "HTTP", at -> HttpServer.start(at, cluster, host));
        Dispatcher probes = null;
        try {
            probes = ListenFailure.orWarning(
                    settings, Setting.PROBE_ADDR, "probe", at -> ProbeServer.start(at, cluster, host, all));
            return new HttpServers(
                    all,
                    probes,
                    ListenFailure.orWarning(
                            settings,
                            Setting.CONSUL_ADDR,
                            "Consul",
                            at -> ConsulServer.start(at, cluster, consulHost(host, reloading))));
        } catch (HearsayException e) {
            new HttpServers(all, probes, null).close();
            throw e;
        }
    }

    private static ConsulHost consulHost(HttpHost host, Reloading reloading) {
        return new ConsulHost(
                host.settings().text(Setting.DATACENTER),
                host.cluster().services(),
                host.tokens(),
                host.gate()::isOpen,
                host.settings().on(Setting.CONSUL_ALLOW_CONSISTENT),
                host.settings().value(Setting.CONSUL_CONFIRM, Confirm.class),
                reloading::run);
    }

    /** Closes the probes last, so that they report the shutdown for as long as possible. */
    @Override
    public void close() {
        if (consul != null) {
            consul.close();
        }
        if (all != null) {
            all.close();
        }
        if (probes != null) {
            probes.close();
        }
    }
}
