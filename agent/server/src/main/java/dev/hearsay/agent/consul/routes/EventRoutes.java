package dev.hearsay.agent.consul.routes;

import static dev.hearsay.agent.consul.http.Lookup.Topic.EVENTS;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.hearsay.agent.consul.http.Lookup;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.consul.http.Reply;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.UserEvent;
import dev.hearsay.core.Bytes;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * {@code /v1/event}. Consul's events are the cluster's user events, so handlers and programs hear them too.
 *
 * <p>{@code consul watch} finds the events it has seen by their ids: the index of a list must be the two halves of its last id, combined
 * by XOR. The id is made from the event, so it is the same on all agents, and such that this index rises with the Lamport time.
 */
public final class EventRoutes {
    /** How many events are listed, as in Consul. */
    private static final int MAX_RECENT = 256;

    /** How long a request waits for the agent to hear its own event. A guess, far above the usual moment. */
    private static final int OWN_EVENT_SECONDS = 30;

    private static final List<String> FILTERS = List.of("node", "service", "tag");

    private final Cluster cluster;
    private final Queue<Fired> unheard = new ConcurrentLinkedQueue<>();
    private volatile List<Event> recent = List.of();

    public EventRoutes(Cluster cluster) {
        this.cluster = cluster;
    }

    /** The payload is in Base64, and null if it is empty. */
    record Event(
            @JsonProperty("ID") UUID id,
            String name,
            @Nullable String payload,
            String nodeFilter,
            String serviceFilter,
            String tagFilter,
            int version,
            @JsonProperty("LTime") long time) {
        static Event of(UserEvent event) {
            String payload = Base64.getEncoder().encodeToString(event.payload().toArray());
            long hash = UUID.nameUUIDFromBytes((event.time() + " " + payload + " " + event.name()).getBytes(UTF_8))
                    .getMostSignificantBits();
            // 30 bits of time and 16 of the hash stay below 10^14. Index 1 stands for the empty list.
            long index = 2 + ((event.time() & 0x3FFF_FFFF) << 16 | hash >>> 48);
            UUID id = new UUID(hash, hash ^ index);
            return new Event(id, event.name(), payload.isEmpty() ? null : payload, "", "", "", 1, event.time());
        }

        long index() {
            return id.getMostSignificantBits() ^ id.getLeastSignificantBits();
        }
    }

    /** An event of this agent. Its Lamport time is known once the agent hears it. */
    private record Fired(String name, Bytes payload, CompletableFuture<Event> heard) {}

    public void addTo(Routes routes) {
        routes.command("PUT", "event/fire/", this::fire);
        routes.watch("event/list", this::list);
    }

    /** Records events from here on, and calls the listener after each, on any thread. */
    public Cluster.Subscription watch(Runnable listener) {
        return cluster.onUserEvent(heard -> {
            Event event = Event.of(heard);
            List<Event> before = recent;
            recent = Stream.concat(before.stream().skip(before.size() < MAX_RECENT ? 0 : 1), Stream.of(event))
                    .toList();
            listener.run();
            unheard.stream()
                    .filter(fired -> fired.name.equals(heard.name()) && fired.payload.equals(heard.payload()))
                    .findFirst()
                    .filter(unheard::remove)
                    .ifPresent(fired -> fired.heard.complete(event));
        });
    }

    private CompletableFuture<Reply> fire(Request request) {
        refuseFilters(request);
        Fired fired = new Fired(request.requiredName("name"), Bytes.adopt(request.body()), new CompletableFuture<>());
        unheard.add(fired);
        // In a stage, so that a refusal also takes the event out of the queue.
        return CompletableFuture.completedFuture(request.body())
                .thenCompose(payload -> cluster.event(fired.name, payload))
                .thenCompose(sent -> fired.heard.orTimeout(OWN_EVENT_SECONDS, TimeUnit.SECONDS))
                .whenComplete((event, failure) -> unheard.remove(fired))
                .thenApply(request::reply);
    }

    private Lookup<?> list(Request request) {
        String name = request.first("name");
        return new Lookup<>(EVENTS, () -> recent, all -> {
            List<Event> events = all.stream()
                    .filter(event -> name.isEmpty() || event.name().equals(name))
                    .toList();
            return request.reply(events)
                    .withIndex(
                            events.isEmpty() ? 1 : events.get(events.size() - 1).index());
        });
    }

    private static void refuseFilters(Request request) {
        for (String filter : FILTERS) {
            if (!request.first(filter).isEmpty()) {
                throw new Refusal(
                        501,
                        "An event reaches every member, so ?" + filter
                                + " is not supported: use 'hearsay query', which has filters");
            }
        }
    }
}
