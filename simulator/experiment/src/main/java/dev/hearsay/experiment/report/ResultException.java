package dev.hearsay.experiment.report;

import java.io.IOException;

/**
 * A file is not the result of a run, or has a format that this version does not know. The message names the file and
 * the place.
 */
public final class ResultException extends IOException {
    private static final long serialVersionUID = 1;

    ResultException(String message) {
        super(message);
    }
}
