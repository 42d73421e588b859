package dev.hearsay.experiment.fuzz;

import dev.hearsay.experiment.survivable.SurvivableRun;
import dev.hearsay.experiment.survivable.SwitchedOff;

/** Draws and judges survivable runs. Several threads may call it at the same time. */
public final class SurvivableRunner {
    private final SwitchedOff off;

    /** Leaves out these cases. */
    public SurvivableRunner(SwitchedOff off) {
        this.off = off;
    }

    /** Performs the run at that place, from 0, among those of a seed. A failure's message ends with the run's history. */
    public Outcome run(long seed, long place) {
        SurvivableRun.Result result = SurvivableRun.run(Fuzzer.number(seed, place), off);
        return new Outcome(
                result.violation()
                        .map(text -> SimulatorRunner.violation(text + "\n" + result.history(), result.seconds())),
                result.seconds(),
                result.inputs());
    }
}
