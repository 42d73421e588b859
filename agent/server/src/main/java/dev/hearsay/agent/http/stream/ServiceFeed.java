package dev.hearsay.agent.http.stream;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.InstanceBody;
import dev.hearsay.agent.remote.InstanceChange;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.feature.NoDataYet;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Changes of instances as a {@link Feed} of their own. It begins with its first reader, and costs nothing before. The catalog only names
 * the services that changed, so this class compares their instances with those it saw last. Thread-safe.
 */
public final class ServiceFeed implements AutoCloseable {
    private final Feed feed;
    /** By the service's name in lower case. The lists are the catalog's own. */
    private final Map<String, List<ServiceInstance>> seen = new HashMap<>();

    private Cluster.@Nullable Subscription subscription;
    private boolean closed;

    /** A change of one instance. */
    record ServiceNews(
            @Field("When this agent heard it, RFC 3339") String at,
            @Field("added, changed or removed") String kind,

            @Field("The instance as it is, or as it was before its removal")
            InstanceBody instance,

            @Field(value = "Of a changed instance: its status before", optional = true) @Nullable String previousStatus) {}

    public ServiceFeed(String epoch) {
        this.feed = new Feed(epoch);
    }

    /** Begins the feed if necessary, and returns it. Each event is about the name of its service. */
    public synchronized Feed open(Services services) {
        if (subscription == null && !closed) {
            subscription = services.watchAll(names -> names.forEach(name -> compare(services, name)));
            names(services).forEach(name -> seen.put(name.toLowerCase(Locale.ROOT), instances(services, name)));
        }
        return feed;
    }

    /** A feed of changes denies nothing, so it also runs while the agent knows only its own services. */
    private static List<String> names(Services services) {
        try {
            return services.names();
        } catch (NoDataYet e) {
            return services.registrations().stream()
                    .map(each -> each.service().name())
                    .toList();
        }
    }

    private static List<ServiceInstance> instances(Services services, String name) {
        try {
            return services.allInstances(name);
        } catch (NoDataYet e) {
            return List.of();
        }
    }

    private synchronized void compare(Services services, String name) {
        List<ServiceInstance> now = instances(services, name);
        for (InstanceChange change : InstanceChange.between(seen.getOrDefault(name, List.of()), now)) {
            ServiceInstance instance = change.instance();
            ServiceInstance previous = change.previous();
            if (previous == null) {
                publish(change.removed() ? "removed" : "added", instance, null);
            } else if (!InstanceBody.of(previous).equals(InstanceBody.of(instance))) {
                // A change of the member's tags makes the instances differ, but not their bodies.
                publish("changed", instance, previous.status().text());
            }
        }
        seen.compute(name, (any, former) -> now.isEmpty() ? null : now);
    }

    private void publish(String kind, ServiceInstance instance, @Nullable String previousStatus) {
        ServiceNews news = new ServiceNews(Instant.now().toString(), kind, InstanceBody.of(instance), previousStatus);
        feed.publish(FeedKind.SERVICE.text(), instance.service().name(), news);
    }

    @Override
    public synchronized void close() {
        closed = true;
        if (subscription != null) {
            subscription.close();
        }
        feed.end();
    }
}
