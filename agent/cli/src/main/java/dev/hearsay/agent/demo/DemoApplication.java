package dev.hearsay.agent.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.agent.rpc.LeaseClient;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.json.JsonMapper;

/** What an application does through its agent: it offers a service, shares a value, and competes for a lease. */
final class DemoApplication {
    static final String SERVICE = "web";
    static final int PORT = 8080;
    static final String MAP = "flags";
    static final String KEY = "dark-mode";
    static final String LEASE = "billing";
    static final String COUNTER = "visits";

    private static final List<String> THINGS_TO_TRY = List.of(
            "Watch the map on the page Members until a member freezes",
            "Publish an event on the page Events",
            "Change the flag dark-mode on the page State");

    private DemoApplication() {}

    static void register(DemoAgent agent) throws IOException, RpcException {
        try (RpcClient client = agent.connect()) {
            client.services().register(new Registration(Service.of(SERVICE, PORT), List.of()));
        }
    }

    /** Returns the members whose instances the agent lists as healthy. */
    static Set<String> providers(DemoAgent agent) throws IOException, RpcException {
        try (RpcClient client = agent.connect()) {
            Set<String> members = new TreeSet<>();
            client.services().eachInstance(SERVICE, instance -> {
                if (!instance.text("Status").equals("critical")) {
                    members.add(instance.text("Member"));
                }
            });
            return members;
        }
    }

    static void write(DemoAgent agent, String value) throws IOException, RpcException {
        try (RpcClient client = agent.connect()) {
            client.state().put(MAP, KEY, value.getBytes(UTF_8), Duration.ZERO);
        }
    }

    static void count(DemoAgent agent) throws IOException, RpcException {
        try (RpcClient client = agent.connect()) {
            client.state().count(COUNTER, 1);
        }
    }

    /** Puts some things to try on the dashboard's task board. */
    static void suggest(DemoAgent agent) throws IOException {
        for (String title : THINGS_TO_TRY) {
            HttpURLConnection post = (HttpURLConnection)
                    URI.create("http://" + agent.http() + "/v1/tasks").toURL().openConnection(Proxy.NO_PROXY);
            post.setReadTimeout(60_000);
            post.setDoOutput(true);
            post.setRequestProperty("Content-Type", "application/json");
            post.getOutputStream().write(JsonValues.write(Map.of("title", title)));
            post.getInputStream().close();
        }
    }

    /** Returns the agent's copy of the value; empty if it has none. */
    static String read(DemoAgent agent) throws IOException, RpcException {
        try (RpcClient client = agent.connect()) {
            List<byte[]> values = client.state().mapValue(MAP, KEY).values();
            return values.isEmpty() ? "" : new String(values.get(0), UTF_8);
        }
    }

    /** Returns whether every voter tells the agent that it votes. */
    static boolean allVotersVote(DemoAgent agent) throws IOException, RpcException {
        try (RpcClient client = agent.connect()) {
            return JsonMapper.shared()
                    .readTree(new LeaseClient(client).list())
                    .path("voters")
                    .findValuesAsString("state")
                    .stream()
                    .allMatch(LeaseStatus.State.READY.text()::equals);
        }
    }

    /** Asks for the lease, and returns at once. The agent competes until it ends, and the view hears of each grant. */
    static void compete(DemoAgent agent, DemoView view) throws IOException, RpcException {
        RpcClient first = askForLease(agent);
        DaemonThreads.start("demo-lease-" + agent.name(), () -> {
            try {
                holdUntilLost(agent, first, view);
                while (true) {
                    holdUntilLost(agent, askForLease(agent), view);
                }
            } catch (IOException | RpcException e) {
                // The agent is gone. Either the story intends that, or it will notice.
            }
        });
    }

    private static RpcClient askForLease(DemoAgent agent) throws IOException, RpcException {
        RpcClient client = agent.connect();
        try {
            new LeaseClient(client).acquire(LEASE, false, false);
            return client;
        } catch (IOException | RpcException e) {
            client.close();
            throw e;
        }
    }

    /** An agent keeps a lease only while its client polls. Each poll waits briefly for a change. */
    private static void holdUntilLost(DemoAgent agent, RpcClient client, DemoView view)
            throws IOException, RpcException {
        try (client) {
            LeaseClient leases = new LeaseClient(client);
            LeaseClient.Poll poll = pollWhile(leases, LeaseClient.State.WAITING);
            if (poll.state() == LeaseClient.State.HELD) {
                view.tell(new DemoView.Grant(agent.name(), poll.token(), System.nanoTime()));
                pollWhile(leases, LeaseClient.State.HELD);
            }
        }
    }

    private static LeaseClient.Poll pollWhile(LeaseClient leases, LeaseClient.State state)
            throws IOException, RpcException {
        LeaseClient.Poll poll = leases.poll();
        while (poll.state() == state) {
            poll = leases.poll();
        }
        return poll;
    }
}
