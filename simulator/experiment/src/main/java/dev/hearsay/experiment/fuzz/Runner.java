package dev.hearsay.experiment.fuzz;

import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.workload.Coverage;

/** Runs scenarios, and judges what came of them. Several threads call it at the same time. */
@FunctionalInterface
public interface Runner {
    /** Runs a scenario. The same seed always gives the same outcome. */
    Outcome run(Scenario scenario, long seed);

    /** Also adds the checks of the run to the coverage, if it counts them. */
    default Outcome run(Scenario scenario, long seed, Coverage coverage) {
        return run(scenario, seed);
    }
}
