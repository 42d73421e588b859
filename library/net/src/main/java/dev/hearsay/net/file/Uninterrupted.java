package dev.hearsay.net.file;

import java.util.function.Supplier;

/** Lets an interrupted thread use files. Java would close each file channel that such a thread reads or writes. */
public final class Uninterrupted {
    private Uninterrupted() {}

    /** Runs the action with the thread's interrupt cleared, and restores the interrupt afterwards. */
    public static <T> T call(Supplier<T> action) {
        boolean interrupted = Thread.interrupted();
        try {
            return action.get();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
