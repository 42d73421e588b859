package dev.hearsay.hosts;

import ch.qos.logback.classic.BasicConfigurator;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import java.time.Duration;
import java.util.TreeSet;
import org.slf4j.LoggerFactory;

/** An application in a pod. It adds its name to a shared set, and prints that set and the members when they change. */
final class PodApplication {
    private PodApplication() {}

    public static void main(String[] arguments) {
        // The agent is on the class path, and keeps logback from configuring itself.
        LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
        BasicConfigurator console = new BasicConfigurator();
        console.setContext(logging);
        console.configure(logging);
        logging.getLogger("ROOT").setLevel(Level.INFO);

        Cluster cluster = Hearsay.builder()
                .encrypt(Network.KEY)
                .environment(System.getenv())
                .shutdownTimeout(Duration.ofSeconds(10))
                .start();
        State.SharedSet<String> pods = cluster.state().set("pods", Codec.TEXT);
        cluster.listen(event -> System.out.println("member " + event.member()));
        cluster.state().watch(change -> System.out.println("shared " + new TreeSet<>(pods.all())));
        pods.add(cluster.self().name()).join();
        cluster.closed().join();
    }
}
