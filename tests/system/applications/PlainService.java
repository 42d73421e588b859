package system;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.hearsay.Hearsay;
import dev.hearsay.TlsConfig;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.service.Service;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/** The application without a framework. It sets no timeout or limit, and leaves in a shutdown hook. */
@NullMarked
public final class PlainService {
    private PlainService() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        ((Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME)).setLevel(Level.INFO);
        Cluster cluster = configure().start();
        AtomicBoolean ready = new AtomicBoolean();
        // TODO(#92): the builder's single call replaces this hook and the wait below.
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            ready.set(false);
            cluster.leave().join();
            cluster.close();
        }));
        cluster.onRequest("echo", Callbacks::echo);
        Callbacks.beforeJoin(cluster);
        new Routes(cluster, Callbacks.partitions(cluster)).serve(ready::get);
        if (!Callbacks.awaitJoin(cluster)) {
            return;
        }
        cluster.services().register(Service.of(Callbacks.SERVICE, Routes.PORT)).join();
        ready.set(true);
        Callbacks.compete(Leases.of(cluster));
    }

    private static Hearsay.Builder configure() {
        Hearsay.Builder builder = Hearsay.builder().environment(System.getenv());
        String store = System.getProperty("store");
        if (store != null) {
            builder.stateStore(Path.of(store), Boolean.getBoolean("sync"));
        }
        String tls = System.getProperty("tls");
        if (tls != null) {
            builder.tls(TlsConfig.pem(Path.of(tls, "tls.crt"), Path.of(tls, "tls.key"), Path.of(tls, "ca.crt"))
                    .withPeers("member.test"));
        }
        return builder;
    }
}
