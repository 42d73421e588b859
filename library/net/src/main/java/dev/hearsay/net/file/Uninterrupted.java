package dev.hearsay.net.file;

import java.util.function.Supplier;

/** Java closes each file that an interrupted thread reads or writes. Whoever has been interrupted may use files all the same. */
public final class Uninterrupted {
    private Uninterrupted() {}

    /** Does it on this thread as if that had not been interrupted before; afterwards the thread is again. */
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
