package dev.hearsay.agent.http;

import dev.hearsay.agent.http.server.Dispatcher;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.http.server.Pages;
import dev.hearsay.agent.http.server.RouteTable;
import dev.hearsay.web.Site;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** Serves the manual, the explainer and the lab, which need nothing but their files. */
public final class LabServer {
    private LabServer() {}

    /**
     * Starts to listen, and answers when this returns.
     *
     * @param at where; port 0 takes a free one, see {@link Dispatcher#address}
     * @throws IOException if the address cannot be bound
     */
    public static Dispatcher start(Site site, InetSocketAddress at) throws IOException {
        RouteTable table = new RouteTable(List.of(), Pages.lab(site), "/");
        return Dispatcher.startOpen(at, HttpLimits.DEFAULTS, table);
    }
}
