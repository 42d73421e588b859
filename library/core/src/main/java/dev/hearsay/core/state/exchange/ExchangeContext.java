package dev.hearsay.core.state.exchange;

import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.merge.Merging;
import dev.hearsay.core.state.merge.StateContext;
import dev.hearsay.core.state.merge.UnreplicatedWrites;
import dev.hearsay.core.state.spread.Partners;
import dev.hearsay.core.state.spread.RequestedEntries;
import dev.hearsay.core.state.spread.Sending;
import dev.hearsay.core.state.spread.Spreading;
import dev.hearsay.core.state.time.PoolTime;
import dev.hearsay.core.state.time.TombstoneCollector;

/**
 * The components that anti-entropy works with.
 *
 * @param offers the one push that exchanges and joins share
 */
public record ExchangeContext(
        StateContext state,
        Merging merging,
        UnreplicatedWrites unreplicated,
        EntryReceiver receiver,
        Partners partners,
        Sending sending,
        RequestedEntries requested,
        Spreading spreading,
        PoolTime time,
        TombstoneCollector tombstones,
        Push offers) {
    /** Returns a summary of this node's state. */
    StateFrame.Summary summary(int number, boolean answer, StateFrame.Stay stay, long now) {
        return new StateFrame.Summary(
                number,
                answer,
                state.table().sum(),
                state.table().size(),
                tombstones.settled(now),
                tombstones.steadySeconds(now),
                stay);
    }
}
