package dev.hearsay.clients.app;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.kiwiproject.consul.Consul;
import org.kiwiproject.consul.cache.ServiceHealthCache;
import org.kiwiproject.consul.model.State;
import org.kiwiproject.consul.model.health.Service;
import org.kiwiproject.consul.model.health.ServiceHealth;
import org.kiwiproject.consul.option.Options;

/** An application with consul-client. The tests' class {@code Application} describes its arguments and its output. */
public final class Follow {
    private static final long TTL_SECONDS = 600;

    private Follow() {}

    public static void main(String[] args) throws Exception {
        String name = args[0];
        Consul consul = Consul.builder()
                .withUrl("http://" + args[1] + ":" + args[2])
                .withReadTimeoutMillis(60_000)
                .build();
        consul.agentClient().register(8080, TTL_SECONDS, name, name, List.of("client"), Map.of());
        consul.agentClient().pass(name, "all is well");
        readEverything(consul, name);
        try (ServiceHealthCache web = ServiceHealthCache.newCache(consul.healthClient(), "web")) {
            web.addListener(found -> System.out.println(
                    found.values().stream().map(Follow::describe).collect(Collectors.joining(" ", "sees ", ""))));
            web.start();
            System.in.readAllBytes();
        }
        consul.agentClient().deregister(name);
        consul.destroy();
    }

    /** This client throws if an answer lacks a field that Consul always sends. */
    private static void readEverything(Consul consul, String name) throws Exception {
        String node = consul.agentClient().getAgent().getConfig().getNodeName();
        consul.agentClient().getMembers();
        consul.agentClient().getChecks();
        consul.agentClient().getServices();
        consul.agentClient().getService(name, Options.BLANK_QUERY_OPTIONS);
        consul.catalogClient().getDatacenters();
        consul.catalogClient().getNodes();
        consul.catalogClient().getNode(node);
        consul.catalogClient().getServices();
        consul.catalogClient().getService(name);
        consul.healthClient().getNodeChecks(node);
        consul.healthClient().getServiceChecks(name);
        consul.healthClient().getChecksByState(State.ANY);
        consul.statusClient().getLeader();
        consul.keyValueClient().putValue("config/colour", "blue");
        String colour =
                consul.keyValueClient().getValueAsString("config/colour").orElseThrow();
        if (!colour.equals("blue")) {
            throw new IllegalStateException("wrote blue, and read " + colour);
        }
    }

    private static String describe(ServiceHealth entry) {
        Service service = entry.getService();
        String address = service.getAddress().isEmpty() ? entry.getNode().getAddress() : service.getAddress();
        return service.getId() + "@" + address + ":" + service.getPort() + "/"
                + service.getMeta().get("version");
    }
}
