package dev.hearsay.experiment.scenario;

import java.util.List;

/** A scenario that cannot be run as written: one line for each mistake, {@code file:line: key: what, and the rule}. */
public final class ScenarioException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /** Most mistakes that are reported for one file. */
    static final int MAX_MISTAKES = 20;

    /** One or more mistakes. */
    ScenarioException(List<String> mistakes) {
        super(String.join("\n", mistakes));
    }
}
