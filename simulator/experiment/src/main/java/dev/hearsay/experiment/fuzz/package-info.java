/**
 * Looks for scenarios that go wrong: random ones are run one after the other, and what fails is made small.
 *
 * <p>{@link dev.hearsay.experiment.fuzz.RandomScenario} makes scenario files, {@link dev.hearsay.experiment.fuzz.ConvergenceBound} says what
 * must hold in them whatever happens, {@link dev.hearsay.experiment.fuzz.Fuzzer} runs them, and
 * {@link dev.hearsay.experiment.fuzz.Reducer} takes away what a failure does not need. {@code docs/modules/simulator.md} is the guide.
 *
 * <p>A finding is a fault of the core, of the simulator, or of an invariant that is too strict. In the last case, state
 * in {@code Invariants} exactly whom the fault excuses and for how long.
 */
@NullMarked
package dev.hearsay.experiment.fuzz;

import org.jspecify.annotations.NullMarked;
