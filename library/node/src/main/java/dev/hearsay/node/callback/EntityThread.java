package dev.hearsay.node.callback;

/** Marks the threads that run an entity's code, of any type and member. */
public final class EntityThread {
    private static final ThreadLocal<Boolean> MARK = new ThreadLocal<>();

    private EntityThread() {}

    /** Returns whether this thread is within {@link #run}. */
    public static boolean isCurrent() {
        return MARK.get() != null;
    }

    /** Runs the code on this thread. */
    public static void run(Runnable code) {
        MARK.set(true);
        try {
            code.run();
        } finally {
            MARK.remove();
        }
    }
}
