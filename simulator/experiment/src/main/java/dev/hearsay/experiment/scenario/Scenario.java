package dev.hearsay.experiment.scenario;

import dev.hearsay.core.Config;
import dev.hearsay.core.state.StateConfig;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A cluster, and what happens to it. Immutable; with a seed it decides everything that a run does.
 *
 * @param name of the scenario
 * @param about what it shows, for a person
 * @param seed to use unless another is asked for
 * @param duration of virtual time
 * @param members who is in the cluster
 * @param config how members behave
 * @param state how shared state spreads; {@link StateConfig#OFF} if nobody writes and nobody asks for it
 * @param network between them
 * @param faults in the order of the file
 * @param workload of their applications
 * @param deployment how it runs the library; empty if it runs the bare protocol
 * @param expectations of a run that passes, in the order of the file
 * @param text the file, with all variations applied
 */
public record Scenario(
        String name,
        String about,
        long seed,
        Duration duration,
        Members members,
        Config config,
        StateConfig state,
        NetworkPlan network,
        List<Fault> faults,
        Workload workload,
        Optional<Deployment> deployment,
        List<Expectation> expectations,
        String text) {

    /** Returns when the last fault is over, or has begun if it is never undone. From then on the cluster can settle. */
    public Duration lastFault() {
        return faults.stream()
                .map(fault -> fault.when().last().plus(fault.action().aftermath(members.count())))
                .reduce(Duration.ZERO, (a, b) -> a.compareTo(b) > 0 ? a : b);
    }

    /** Returns a fault that keeps members apart to the end, if there is one. */
    public Optional<Fault> endlessFault() {
        return faults.stream()
                .filter(fault -> !fault.action().heals() && !fault.when().ends())
                .findFirst();
    }
}
