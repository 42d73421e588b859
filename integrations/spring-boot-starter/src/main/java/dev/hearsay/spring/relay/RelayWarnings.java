package dev.hearsay.spring.relay;

import dev.hearsay.api.Cluster;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.util.ClassUtils;

/** Warns at the start that a relay lacks the broker's protection, and ignores the broker's settings. */
enum RelayWarnings {
    STOMP("hearsay.stomp.enabled", "read and forge the STOMP messages of all users"),
    BUS("hearsay.bus.enabled", "change this application's properties through Spring Cloud Bus");

    private final String property;
    private final String risk;

    RelayWarnings(String property, String risk) {
        this.property = property;
        this.risk = risk;
    }

    void log(Cluster cluster, ApplicationContext context) {
        find(cluster.self().address().getAddress(), cluster.stats(), context)
                .forEach(LoggerFactory.getLogger(RelayWarnings.class)::warn);
    }

    List<String> find(InetAddress address, Map<String, String> stats, ApplicationContext context) {
        List<String> warnings = new ArrayList<>();
        // The statistics also show a key or certificate that a customizer has set.
        boolean protectedTraffic = Boolean.parseBoolean(stats.get("encrypted"))
                || stats.containsKey("hearsay.tls_expiry_timestamp_seconds");
        if (!protectedTraffic && !address.isLoopbackAddress()) {
            warnings.add(property + " is on without a key or TLS. Anyone who can reach the gossip port on "
                    + address.getHostAddress() + " can " + risk
                    + ". Set hearsay.encrypt, or hearsay.bind=127.0.0.1 for a local trial");
        }
        boolean hasClient = ClassUtils.isPresent("com.rabbitmq.client.Connection", context.getClassLoader());
        if (!hasClient
                && Binder.get(context.getEnvironment())
                        .bind("spring.rabbitmq", Bindable.mapOf(String.class, Object.class))
                        .isBound()) {
            warnings.add(
                    "spring.rabbitmq.* has no effect with " + property
                            + ". Use hearsay.seeds for the host, hearsay.encrypt for the credentials, and hearsay.label for the virtual host");
        }
        return warnings;
    }
}
