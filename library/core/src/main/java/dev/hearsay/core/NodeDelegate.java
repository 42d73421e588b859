package dev.hearsay.core;

import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.StateConfig;
import java.util.List;

/**
 * The questions that the node asks the layer above it (memberlist's delegate). Notifications go out as {@link Event}s
 * instead. The methods are called during a turn, so they must be quick and must not call the node.
 */
public interface NodeDelegate {
    /** Serf with its defaults. Only queries without filters match. */
    NodeDelegate SERF = new NodeDelegate() {
        @Override
        public boolean serf() {
            return true;
        }

        @Override
        public Bytes localState(boolean join) {
            return Bytes.EMPTY;
        }
    };

    /**
     * Returns whether the layer above is Serf, which never changes. If not, this node belongs to a pool of programs on
     * bare memberlist: it sends no intents, and user messages and the state in push/pulls are the application's.
     */
    boolean serf();

    /**
     * Returns the application's state for a push/pull (memberlist {@code LocalState}). Not called if Serf is above.
     *
     * @param join whether the exchange is part of a join
     */
    Bytes localState(boolean join);

    /** Returns the limits of Serf's layer. Not called without Serf. */
    default SerfConfig serfConfig() {
        return SerfConfig.DEFAULTS;
    }

    /** Returns the settings of shared state. Not called without Serf. */
    default StateConfig stateConfig() {
        return StateConfig.OFF;
    }

    /**
     * Returns whether a query with these filters is meant for that member.
     *
     * @param filters in Serf's encoding; a malformed one matches nobody
     */
    default boolean matches(List<Bytes> filters, Member member) {
        return filters.isEmpty();
    }
}
