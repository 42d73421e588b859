package system;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.TlsConfig;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Service;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/** The application without a framework. It starts as Shop does, and sets no timeout or limit. */
@NullMarked
public final class PlainService {
    private PlainService() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.INFO);
        Cluster cluster;
        try {
            cluster = configure().open();
        } catch (HearsayException neverReady) {
            // An operator stops such a process. The checkers notice one that ends by itself.
            System.out.println(neverReady.getMessage());
            return;
        }
        cluster.onRequest("echo", Callbacks::echo);
        Callbacks.subscribeAndStartJobs(cluster);
        Routes routes = new Routes(cluster, Callbacks.partitions(cluster));
        cluster.services().register(Service.of(Callbacks.SERVICE, Routes.PORT)).join();
        routes.serve(() -> true);
        Callbacks.compete(cluster.leases());
    }

    private static Hearsay.Builder configure() {
        Hearsay.Builder builder = Hearsay.builder().environment(System.getenv());
        String store = System.getProperty("store");
        if (store != null) {
            if (System.getProperty("sync") == null) {
                builder.stateStore(Path.of(store));
            } else {
                builder.stateStore(Path.of(store), Boolean.getBoolean("sync"));
            }
        }
        String tls = System.getProperty("tls");
        if (tls != null) {
            builder.tls(TlsConfig.pem(Path.of(tls, "tls.crt"), Path.of(tls, "tls.key"), Path.of(tls, "ca.crt"))
                    .withPeers("member.test"));
        }
        return builder;
    }
}
