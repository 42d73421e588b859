package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.Serving;
import dev.hearsay.node.feature.Serving.State;
import java.util.Optional;

/**
 * Decides whether this member takes part in one map with a handoff: <b>it stands back while the map has a member in a
 * better {@link State}</b>. Only entities tell unready from ready, because other partitions may have data to lose.
 *
 * <p>Each member decides for itself, and says so in tags that every release understands. So all members compute the same
 * map. If the last ready owners stand back together, each finds the map empty and returns, while callers retry.
 *
 * <p>A starting member that takes part acquires nothing until it is built and a call needs the partitions. Runs on the
 * loop, unless stated otherwise.
 */
final class Participation {
    private final FeatureContext context;
    private final Serving serving;
    private final boolean entities;
    private State state = State.READY;
    private boolean standsBack;
    private boolean needed;
    private volatile boolean awaited;

    /** Any thread. */
    Participation(FeatureContext context, String name) {
        this.context = context;
        this.serving = context.lifecycle().serving();
        this.entities = new Subject(name).isEntities();
        this.standsBack = currentState() != State.READY;
    }

    private State currentState() {
        if (awaited && serving.takesCalls()) {
            return State.READY;
        }
        return entities || serving.isStarting() ? serving.state() : State.READY;
    }

    /** Returns the application's state at the last decision, as far as it matters to this map. */
    State state() {
        return state;
    }

    boolean standsBack() {
        return standsBack;
    }

    /** Returns whether the state or the decision has changed. */
    boolean decide(PartitionMap map) {
        State stateBefore = state;
        boolean stoodBack = standsBack;
        state = currentState();
        standsBack = hasBetterMember(map, state);
        needed &= !standsBack;
        return state != stateBefore || standsBack != stoodBack;
    }

    /** Returns what the next decision will be. Any thread. */
    boolean willStandBack(PartitionMap map) {
        return hasBetterMember(map, currentState());
    }

    private boolean hasBetterMember(PartitionMap map, State own) {
        return own != State.READY
                && map.members().stream()
                        .filter(name -> !name.equals(context.name()))
                        .map(context.members()::find)
                        .flatMap(Optional::stream)
                        .anyMatch(member -> HoldsTag.state(member).compareTo(own) < 0);
    }

    /** The application waits for its share, so the member takes part as soon as it is built. Returns whether that is news. */
    boolean await() {
        boolean news = serving.isStarting() && !awaited;
        awaited |= news;
        return news;
    }

    /** A call waits for these partitions. Returns whether that is news. */
    boolean need() {
        boolean news = serving.isStarting() && !needed;
        needed = true;
        return news;
    }

    /** Returns whether the member must acquire nothing, even if a map still names it. */
    boolean isHeld() {
        return standsBack || !serving.takesCalls() || (state.isStarting() && !needed);
    }
}
