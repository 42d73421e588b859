package dev.hearsay.net;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** An application in a server: what a class loader of its own runs in {@link RedeployTest}. */
public final class Deployed {

    private Deployed() {}

    /** Uses the library on the thread of the server, and ends it. */
    public static void run(Path folder) throws Exception {
        Hearsay.Builder keeping = Nodes.builder("node")
                .stateStore(folder.resolve("state"))
                .snapshotFile(folder.resolve("snapshot"), false);
        Cluster seed = Nodes.builder("seed").start();
        Cluster node = keeping.start();
        try {
            use(seed, node);
        } finally {
            node.close();
            seed.close();
            node.closed().get(20, TimeUnit.SECONDS);
            seed.closed().get(20, TimeUnit.SECONDS);
        }
    }

    private static void use(Cluster seed, Cluster node) throws Exception {
        CompletableFuture<String> heard = new CompletableFuture<>();
        seed.listen(event -> heard.complete(event.member().name()));
        node.join(List.of("localhost:" + Nodes.port(seed)))
                .get(30, TimeUnit.SECONDS)
                .orThrow();
        heard.get(20, TimeUnit.SECONDS);
        node.state().counter("visits").add(1).get(20, TimeUnit.SECONDS);
        node.event("deploy", new byte[] {1}).get(20, TimeUnit.SECONDS);
        node.leave().get(20, TimeUnit.SECONDS);
    }
}
