package dev.hearsay.bench.detection;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.bench.Loopback;
import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.core.Config;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A process with some of the twenty nodes, each on an address of its own. It prints a line for each member that one of them
 * comes to list as alive or failed, and for each event that one hears; it sends the lines of its standard input as events, and
 * ends with it.
 */
public final class Host {
    private Host() {}

    /** Arguments: the network, the seed's number, and the numbers of this process's nodes: first, and last included. */
    public static void main(String[] args) throws IOException {
        String network = args[0];
        List<Cluster> nodes = new ArrayList<>();
        for (int i = Integer.parseInt(args[2]); i <= Integer.parseInt(args[3]); i++) {
            String name = "n" + i;
            Cluster node = Hearsay.builder()
                    .name(name)
                    .bind(network + "." + i, LoopbackAgent.PORT)
                    .config(Config.lan())
                    .start();
            nodes.add(node);
            node.listen(event -> tell(name, event));
            node.onUserEvent(event -> System.out.println(
                    name + " heard " + new String(event.payload().toArray(), StandardCharsets.UTF_8)));
            if (i != Integer.parseInt(args[1])) {
                Loopback.join(node, List.of(network + "." + args[1] + ":" + LoopbackAgent.PORT))
                        .join()
                        .orThrow();
            }
        }
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            nodes.get(0).event("news", line.getBytes(StandardCharsets.UTF_8)).join();
        }
        nodes.forEach(Cluster::close);
    }

    private static void tell(String watcher, MemberEvent event) {
        if (event.kind() == MemberEvent.Kind.JOINED || event.kind() == MemberEvent.Kind.FAILED) {
            boolean alive = event.kind() == MemberEvent.Kind.JOINED;
            System.out.println(
                    watcher + (alive ? " alive " : " failed ") + event.member().name());
        }
    }
}
