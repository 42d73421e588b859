package dev.hearsay.experiment.fuzz;

import dev.hearsay.experiment.scenario.Scenario;

/** Runs scenarios, and judges what came of them. Several threads call it at the same time. */
@FunctionalInterface
public interface Runner {
    /** Runs a scenario. The same seed always gives the same outcome. */
    Outcome run(Scenario scenario, long seed);
}
