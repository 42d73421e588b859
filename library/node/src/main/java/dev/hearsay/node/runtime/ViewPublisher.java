package dev.hearsay.node.runtime;

import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Shows a node's changes to the application, for both drivers. The view comes before the events, so a listener finds in
 * the member list what it has just heard. Runs on the loop, except {@link #view}.
 */
public final class ViewPublisher {
    private final WatchedTable table;
    private final PendingJoins joins;
    private final Consumer<List<Event>> listener;
    private final Supplier<Figures> figures;

    private volatile @Nullable PublishedView view;
    private List<Event> events = new ArrayList<>();
    private long figuresAt;

    /** Publishes nothing yet. */
    public ViewPublisher(
            WatchedTable table, PendingJoins joins, Consumer<List<Event>> listener, Supplier<Figures> figures) {
        this.table = table;
        this.joins = joins;
        this.listener = listener;
        this.figures = figures;
    }

    /** Publishes a view of a node that has not started, and so is not in its table yet. */
    public void showAlone(Member self, long now) {
        figuresAt = now;
        view = new PublishedView(self, 0, List.of(self), 1, figures.get());
    }

    /** Returns the latest view. Any thread. */
    public PublishedView view() {
        return Objects.requireNonNull(view, "the member has not begun");
    }

    /** Renews the view if the members have changed or the figures are old. Returns whether the members have. */
    public boolean renewView(Member self, long now) {
        PublishedView before = view;
        boolean changed = table.takeChanged();
        if (before == null) {
            figuresAt = now;
            view = new PublishedView(self, 0, PublishedView.copy(table), table.live(), figures.get());
            return true;
        }
        boolean due = now - figuresAt >= PublishedView.FIGURES_NANOS;
        if (changed || due) {
            List<Member> members = changed ? PublishedView.copy(table) : before.members();
            long version = before.version() + (changed ? 1 : 0);
            figuresAt = due ? now : figuresAt;
            view = new PublishedView(self, version, members, table.live(), due ? figures.get() : before.figures());
        }
        return changed;
    }

    /** Keeps an event for {@link #deliverEvents}. */
    public void add(Event event) {
        events.add(event);
    }

    /** Returns whether there is a change or an event to publish. */
    public boolean pending() {
        return table.changed() || !events.isEmpty();
    }

    /** Gives the kept events to the joins and the listener. */
    public void deliverEvents() {
        if (!events.isEmpty()) {
            List<Event> said = events;
            events = new ArrayList<>();
            said.forEach(joins::on);
            listener.accept(said);
        }
    }

    /** Drops the kept events. */
    public void discardEvents() {
        events.clear();
    }
}
