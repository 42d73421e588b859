package dev.hearsay.node.lease;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.lease.LeaseMessage.Fetch;
import dev.hearsay.node.lease.LeaseMessage.Fetched;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.state.NodeSharedState;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** This member's shared state, as its locks use it. On the loop. */
final class LocalState {
    /** How many states are remembered. The oldest is forgotten, which can only cost a fetch. */
    private static final int MAX_SUMS = 256;

    private final NodeLoop loop;
    private final NodeSharedState state;

    /** The sums of states that this member has had or fetched. Merging only advances entries, so it includes them all. */
    private final long[] included = new long[MAX_SUMS];

    private int next;
    private long published;

    LocalState(FeatureContext context) {
        this.loop = context.loop();
        this.state = context.feature(NodeSharedState.class);
        onTurnEnd();
    }

    void onTurnEnd() {
        if (published != state.sum()) {
            published = state.sum();
            onIncluded(published);
        }
    }

    void onIncluded(long sum) {
        included[next] = sum;
        next = (next + 1) % MAX_SUMS;
    }

    Mark mark() {
        return state.sum() == 0 ? Mark.EMPTY : new Mark(process(), state.sum());
    }

    private int process() {
        return Long.hashCode(state.replica());
    }

    /** Returns whether the marked state is known to have nothing new for this member's readers. */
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
        return state.isInFirstFetch() && !state.isFetchIdleFor(Time.SECOND);
    }

    List<StateFrame.Cell> cells(int count) {
        return state.missingEntries().cells(count);
    }

    /** Answers a fetch, unless it is meant for an earlier process. */
    void answer(Fetch fetch, Consumer<Fetched> reply) {
        if (fetch.process() == process()) {
            List<Fetched> answers = new ArrayList<>(1);
            loop.turn((node, now, out) -> answers.add(new Fetched(
                    fetch.id(),
                    fetch.process(),
                    state.missingEntries().page(fetch.cells(), fetch.after(), fetch.orAll(), out))));
            answers.forEach(reply);
        }
    }

    /** Merges entries in one turn, after which readers see them. Returns false if this member has to refuse any. */
    boolean merge(List<Entry> entries, boolean announce) {
        boolean[] complete = {true};
        if (!entries.isEmpty()) {
            loop.turn((node, now, out) ->
                    entries.forEach(entry -> complete[0] &= node.state().merge(entry, announce, now, out)));
        }
        return complete[0];
    }
}
