package dev.hearsay.node.state.transfer;

import dev.hearsay.core.Outbox;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.exchange.MissingEntries;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.transfer.StateFetches.Mark;
import dev.hearsay.node.state.transfer.StateFetches.Reply;
import dev.hearsay.node.state.transfer.StateFetches.Request;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** This member's side of {@link StateFetches}: its own marks, the marks that it includes, and its pages. On the loop. */
final class StateMarks {
    /** How many states are remembered. The oldest is forgotten, which can only cost a fetch. */
    private static final int MAX_SUMS = 256;

    /** A member can fetch the whole state and the recent entries at once. The request's process tells them apart. */
    private record Asker(String member, int process) {}

    private record Pass(MissingEntries missing, long askedAt) {}

    private final NodeLoop loop;
    private final NodeLifecycle lifecycle;
    private final LocalReplica state;

    /** The sums of states that this member has had or fetched. Merging only advances entries, so it includes them all. */
    private final long[] included = new long[MAX_SUMS];

    /** The passes that this member serves. One that is dropped for its silence goes on with the state of that later time. */
    private final Map<Asker, Pass> passes = new LinkedHashMap<>();

    private int next;
    private long published;

    StateMarks(FeatureContext context, LocalReplica state) {
        this.loop = context.loop();
        this.lifecycle = context.lifecycle();
        this.state = state;
        onTurnEnd();
    }

    void onTurnEnd() {
        passes.values().removeIf(pass -> loop.nanoTime() - pass.askedAt >= StateFetches.SILENCE);
        if (published != state.core().sum()) {
            published = state.core().sum();
            onIncluded(published);
        }
    }

    void onIncluded(long sum) {
        included[next] = sum;
        next = (next + 1) % MAX_SUMS;
    }

    Mark mark() {
        return state.core().sum() == 0
                ? Mark.EMPTY
                : new Mark(process(), state.core().sum());
    }

    /** The mark names another process, so that its fetch is told from a fetch of everything. */
    @Nullable Mark markOfRecent() {
        RecentEntries recent = state.recentEntries();
        if (!recent.isComplete() || !lifecycle.phase().arriving()) {
            return null;
        }
        return recent.sum() == 0 ? Mark.EMPTY : new Mark(~process(), recent.sum());
    }

    private int process() {
        return Long.hashCode(state.core().replica());
    }

    boolean includes(Mark mark) {
        if (mark.sum() == 0 || !state.config().enabled()) {
            return true;
        }
        for (long sum : included) {
            if (sum == mark.sum()) {
                return true;
            }
        }
        return mark.sum() == published;
    }

    /** Returns whether the member is fetching the cluster's state because it has just started. */
    boolean isInFirstFetch() {
        return state.isInFirstFetch() && !state.isFetchIdleFor(TimeUnit.SECONDS.toNanos(1));
    }

    List<StateFrame.Cell> cells(int count) {
        return state.core().missingEntries().cells(count);
    }

    void answer(String from, Request fetch, Consumer<Reply> reply) {
        if (fetch.process() == process() || fetch.process() == ~process()) {
            Asker asker = new Asker(from, fetch.process());
            List<Reply> answers = new ArrayList<>(1);
            loop.turn((node, now, out) -> answers.add(new Reply(fetch.id(), fetch.process(), page(asker, fetch, out))));
            answers.forEach(reply);
        }
    }

    private MissingEntries.@Nullable Page page(Asker asker, Request fetch, Outbox out) {
        RecentEntries recent = state.recentEntries();
        EntryId after = fetch.after();
        Pass open = passes.remove(asker);
        boolean first = after == null && fetch.cells().size() <= StateFetches.FIRST_CELLS;
        MissingEntries missing = first || open == null ? state.core().missingEntries() : open.missing;
        if (fetch.process() != process() && recent.isComplete()) {
            return missing.pageOf(after == null ? recent.ids() : recent.ids().tailSet(after, false), out);
        }
        MissingEntries.Page page = missing.page(fetch.cells(), after, fetch.orAll(), out);
        if (page == null || page.last() != null) {
            passes.put(asker, new Pass(missing, loop.nanoTime()));
        }
        return page;
    }

    /** Merges entries in one turn, after which readers see them. Returns false if this member has to refuse any. */
    boolean merge(List<Entry> entries, boolean announce) {
        boolean[] complete = {true};
        if (!entries.isEmpty()) {
            loop.turn((node, now, out) -> {
                Consumer<Entry> merge = entry -> complete[0] &= node.state().merge(entry, announce, now, out);
                node.state().mergeMessage(entries, entry -> entry, merge, now, out);
            });
        }
        return complete[0];
    }
}
