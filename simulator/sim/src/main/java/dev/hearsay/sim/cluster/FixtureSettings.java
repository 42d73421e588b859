package dev.hearsay.sim.cluster;

import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.core.Config;
import dev.hearsay.core.SerfConfig;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.WireConfig;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * What all processes of a fixture have in common.
 *
 * @param seed the source of all random choices
 * @param state the settings of shared state, by the index of the machine
 * @param wire the initial wire settings. They count toward packet sizes, but nothing is really encoded
 * @param voters those that a starting process names, by the index of its machine
 */
record FixtureSettings(
        long seed,
        Config config,
        SerfConfig serf,
        IntFunction<StateConfig> state,
        WireConfig wire,
        MessageConfig messages,
        IntFunction<Voters> voters,
        IntFunction<Set<Capability>> capabilities,
        IntPredicate bindsNames) {}
