package dev.hearsay.release;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.QueryRequest;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;

/** An application that has excluded what it does not need, and then needs it; {@link ExclusionTest} loads it without that library. */
public final class FewLibraries implements Callable<String> {
    @Override
    public String call() throws Exception {
        Cluster cluster = Hearsay.builder().name("one").bind("127.0.0.1", 0).start();
        String said;
        try (cluster) {
            cluster.state().map("flags", Codec.TEXT).put("dark", "on").get();
            cluster.onQuery("load", query -> query.respond(new byte[] {1}).join());
            QueryRequest load = QueryRequest.named("load").withTimeout(Duration.ofMinutes(1));
            said = "answers: "
                    + cluster.query(load.withNodes("one")).get().answers().size() + "\n"
                    + ask(cluster, load.withTag("role", "^web$"));
        }
        // Its threads have ended, and load no more classes.
        cluster.closed().get();
        return said;
    }

    private static String ask(Cluster cluster, QueryRequest request) throws InterruptedException {
        try {
            return "answers: " + cluster.query(request).get().answers().size();
        } catch (ExecutionException e) {
            return e.getCause() instanceof IllegalArgumentException wrong
                    ? IllegalArgumentException.class.getName() + ": " + wrong.getMessage()
                    : String.valueOf(e.getCause());
        }
    }
}
