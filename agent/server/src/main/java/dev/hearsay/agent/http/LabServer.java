package dev.hearsay.agent.http;

import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.http.server.JettyServer;
import dev.hearsay.web.Site;
import java.io.IOException;
import java.net.InetSocketAddress;

/** Serves the explainer and the lab, which need nothing but their files. */
public final class LabServer implements AutoCloseable {
    private final JettyServer jetty;

    private LabServer(JettyServer jetty) {
        this.jetty = jetty;
    }

    /**
     * Starts to listen, and answers when this returns.
     *
     * @param at where; port 0 takes a free one, see {@link #address}
     * @throws IOException if the address cannot be bound
     */
    public static LabServer start(InetSocketAddress at) throws IOException {
        Pages pages = Pages.lab(new Site());
        return new LabServer(JettyServer.startOpen(
                at,
                HttpLimits.DEFAULTS,
                new JettyServer.Content(pages::addTo, asked -> Pages.METHODS, asked -> true, "/")));
    }

    /** Where it listens. */
    public InetSocketAddress address() {
        return jetty.address();
    }

    /** Closes every connection and stops listening. */
    @Override
    public void close() {
        jetty.close();
    }
}
