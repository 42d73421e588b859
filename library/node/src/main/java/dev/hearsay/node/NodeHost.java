package dev.hearsay.node;

import dev.hearsay.core.Event;
import dev.hearsay.node.link.Connection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a driver reports to. Called on the node's loop. */
public interface NodeHost {
    /** Takes the events of one or more turns, in order. */
    void onEvents(List<Event> events);

    /**
     * Offers an event in the middle of a turn.
     *
     * @return whether it was about shared state, so that it is left out of {@link #onEvents}
     */
    default boolean onState(Event event) {
        return false;
    }

    /** A peer has opened the connection of a link. Returns its listener. */
    Connection.Listener onLink(Connection connection);

    /** A turn is over; {@link #onEvents} follows, at once or later. */
    default void onTurnEnd() {}

    /** The node has stopped and its ports are free. */
    void onStopped(@Nullable Throwable cause);
}
