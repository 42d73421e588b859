package dev.hearsay.bench.requests;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.Collections;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.apache.catalina.LifecycleException;
import org.apache.catalina.startup.Tomcat;

/** Calls one method that waits, as for a database, through a request and through Tomcat. Both have their default threads, in one JVM. */
public final class BlockingHandlers {
    private static final int CALLERS = 50;
    private static final int ROUNDS = 3;
    private static final String HOST = "127.0.0.1";

    private BlockingHandlers() {}

    /** Takes the seconds of a round, and the milliseconds that the method waits. */
    public static void main(String[] args) throws Exception {
        Duration round = Duration.ofSeconds(args.length > 0 ? Long.parseLong(args[0]) : 5);
        Query query = new Query(Duration.ofMillis(args.length > 1 ? Long.parseLong(args[1]) : 20));
        System.setProperty("http.maxConnections", String.valueOf(CALLERS));
        Tomcat tomcat = serve(query);
        URL url = URI.create("http://" + HOST + ":" + tomcat.getConnector().getLocalPort())
                .toURL();
        try (Cluster caller = Hearsay.builder().name("caller").bind(HOST, 0).start();
                Cluster handler =
                        Hearsay.builder().name("handler").bind(HOST, 0).start()) {
            handler.onRequest("query", request -> query.run());
            caller.join(HOST + ":" + handler.self().address().getPort()).join().orThrow();
            System.out.println("| round | requests a second | Tomcat | ratio |\n|---|---|---|---|");
            for (int i = 1; i <= ROUNDS; i++) {
                double ours = rate(
                        round,
                        () -> caller.request("handler", "query", new byte[0]).get());
                double theirs = rate(round, () -> {
                    try (InputStream reply = url.openStream()) {
                        return reply.readAllBytes();
                    }
                });
                System.out.printf(Locale.ROOT, "| %d | %,.0f | %,.0f | %.2f |%n", i, ours, theirs, ours / theirs);
            }
        } finally {
            tomcat.stop();
            tomcat.destroy();
        }
    }

    private static Tomcat serve(Query query) throws LifecycleException {
        Tomcat tomcat = new Tomcat();
        tomcat.setSilent(true);
        tomcat.setBaseDir("bench/target/tomcat");
        tomcat.setPort(0);
        tomcat.getConnector().setProperty("address", HOST);
        Tomcat.addServlet(tomcat.addContext("", null), "query", query).addMapping("/");
        tomcat.start();
        return tomcat;
    }

    private static double rate(Duration round, Callable<?> call) throws InterruptedException, ExecutionException {
        long start = System.nanoTime();
        Callable<Long> caller = () -> {
            long calls = 0;
            for (; System.nanoTime() - start < round.toNanos(); calls++) {
                call.call();
            }
            return calls;
        };
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            long calls = 0;
            for (Future<Long> each : threads.invokeAll(Collections.nCopies(CALLERS, caller))) {
                calls += each.get();
            }
            return calls * 1e9 / (System.nanoTime() - start);
        } finally {
            threads.shutdown();
        }
    }

    private static final class Query extends HttpServlet {
        private static final long serialVersionUID = 1;

        private final Duration wait;

        Query(Duration wait) {
            this.wait = wait;
        }

        byte[] run() {
            long end = System.nanoTime() + wait.toNanos();
            for (long left = wait.toNanos(); left > 0; left = end - System.nanoTime()) {
                LockSupport.parkNanos(left);
            }
            return new byte[100];
        }

        @Override
        protected void doGet(HttpServletRequest request, HttpServletResponse response) throws IOException {
            response.getOutputStream().write(run());
        }
    }
}
