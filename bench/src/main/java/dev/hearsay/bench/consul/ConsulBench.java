package dev.hearsay.bench.consul;

import dev.hearsay.api.service.Service;
import dev.hearsay.bench.Loopback;
import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Look-ups and blocking queries on a catalog of 5,000 instances in 100 services. Our agent learns the catalog from ten
 * members in this JVM. Consul runs as a single server, which clients ask directly: its fastest arrangement.
 */
public final class ConsulBench {
    private static final int MEMBERS = 10;
    private static final int INSTANCES = 5000;

    private ConsulBench() {}

    /** Arguments: the number of held queries, and {@code hearsay} or {@code consul} for only one of them. */
    public static void main(String[] args) throws Exception {
        int held = args.length > 0 ? Integer.parseInt(args[0]) : 10_000;
        for (String system : args.length > 1 ? List.of(args[1]) : List.of("hearsay", "consul")) {
            switch (system) {
                case "hearsay" -> hearsay(held);
                case "consul" -> consul(held);
                default -> throw new IllegalArgumentException("system is '" + system + "': must be hearsay or consul");
            }
        }
    }

    private static void hearsay(int held) throws Exception {
        try (Loopback pool = new Loopback(MEMBERS)) {
            pool.converge(60);
            for (int i = 0; i < INSTANCES; i++) {
                pool.nodes().get(member(i)).services().register(instance(i)).join();
            }
            Process agent = LoopbackAgent.start(List.of(
                    "./hearsay",
                    "agent",
                    "-node=measured",
                    "-bind=" + Client.HOST,
                    "-rpc-addr=" + Client.HOST + ":7373",
                    "-http-addr=off",
                    "-consul-addr=" + Client.HOST + ":" + Client.PORT,
                    "-join=" + HostPort.of(pool.nodes().get(0).self().address()),
                    "-stop-with-parent"));
            try {
                for (int i = INSTANCES - 1; i >= 0; i -= INSTANCES / MEMBERS) {
                    awaitEntry("catalog/service/" + instance(i).name() + "?filter=ServicePort=="
                            + instance(i).port());
                }
                System.out.println("Hearsay");
                Load.measure(agent, held);
                KeyLoad.measure();
            } finally {
                agent.destroyForcibly().waitFor();
            }
        }
    }

    private static void consul(int held) throws Exception {
        if (LoopbackAgent.start(List.of("sh", "-c", "command -v consul")).waitFor() != 0) {
            System.out.println("Consul is not on the PATH");
            return;
        }
        // Not -dev, which indents every answer.
        Path data = Files.createTempDirectory(Path.of("bench", "target"), "consul");
        Process server = LoopbackAgent.start(List.of(
                "consul",
                "agent",
                "-server",
                "-bootstrap",
                "-node=measured",
                "-bind=" + Client.HOST,
                "-client=" + Client.HOST,
                "-data-dir=" + data,
                "-hcl=disable_update_check=true",
                "-hcl=limits{http_max_conns_per_client=" + (held + 2000) + "}"));
        try {
            awaitEntry("catalog/nodes");
            fillConsul();
            System.out.println("Consul");
            Load.measure(server, held);
            KeyLoad.measure();
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    /** The check has another id than serfHealth: Consul removes nodes that have that check and do not gossip. */
    private static void fillConsul() throws IOException {
        try (Client client = new Client()) {
            for (int i = 0; i < INSTANCES; i++) {
                Service service = instance(i);
                client.put("catalog/register", """
                        {"Node": "node-%s", "Address": "127.1.0.1", "NodeMeta": {"role": "bench"},
                         "Service": {"ID": "%s", "Service": "%s", "Port": %s, "Tags": ["v1"]},
                         "Check": {"CheckID": "alive", "Name": "Serf Health Status", "Status": "passing"}}
                        """.formatted(member(i), service.id(), service.name(), service.port()));
            }
        }
    }

    private static void awaitEntry(String path) throws Exception {
        LoopbackAgent.patiently(() -> {
            try (Client client = new Client()) {
                if (client.get(path).bytes() <= "[]\n".length()) {
                    throw new IOException(path + " stays empty");
                }
                return true;
            }
        });
    }

    private static int member(int instance) {
        return instance * MEMBERS / INSTANCES;
    }

    private static Service instance(int number) {
        return Service.of(Load.name(number % Load.SERVICES), 10_000 + number)
                .withId("instance-" + number)
                .withTags("v1");
    }
}
