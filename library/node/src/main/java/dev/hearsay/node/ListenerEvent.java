package dev.hearsay.node;

import dev.hearsay.api.Cluster.Listener;
import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.UserEvent;
import dev.hearsay.core.Event;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.DropOldest;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * An event on its way to the listeners.
 *
 * @param query the means to answer it, if it is a query. All listeners share it, because there is one answer
 */
record ListenerEvent(Event event, @Nullable IncomingQuery query) {
    /** Returns whether applications hear of such an event. */
    static boolean concerns(Event event) {
        return event instanceof Event.MemberEvent
                || event instanceof Event.UserEvent
                || event instanceof Event.ReachChanged;
    }

    /** Adds a queue for the listener to the list, until the subscription is closed. */
    static Subscription subscribe(
            Listener listener,
            List<ListenerQueue<ListenerEvent>> listeners,
            Callbacks callbacks,
            AtomicLong dropped,
            NodeLoop loop) {
        AtomicReference<@Nullable ListenerQueue<ListenerEvent>> self = new AtomicReference<>();
        ListenerQueue<ListenerEvent> queue = new ListenerQueue<>(
                heard -> heard.tell(listener),
                listener::onMissed,
                // A join reports every member in one turn, faster than any listener.
                new DropOldest<>(
                        heard -> 1,
                        () -> Math.max(
                                Listener.MAX_PENDING,
                                2L * loop.snapshot().members().size()),
                        ListenerEvent::isMessage),
                callbacks,
                dropped,
                () -> listeners.remove(self.get()));
        self.set(queue);
        listeners.add(queue);
        return queue;
    }

    /** Returns whether a member has sent this to the application, unlike news about members. */
    private boolean isMessage() {
        return event instanceof Event.UserEvent || query != null;
    }

    void tell(Listener listener) {
        switch (event) {
            case Event.MemberEvent about -> listener.onEvent(ApiConversion.toApi(about));
            case Event.UserEvent user ->
                listener.onUserEvent(new UserEvent(user.name(), user.payload(), user.time(), user.coalesce()));
            case Event.ReachChanged changed -> listener.onReach(changed.reach());
            case Event.QueryAsked _ when query != null -> listener.onQuery(query);
            default -> {}
        }
    }

    @Override
    public String toString() {
        return event.getClass().getSimpleName();
    }
}
