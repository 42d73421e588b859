package dev.hearsay.net;

import dev.hearsay.api.ShutdownReport;

/** What a member must do differently while the JVM runs its shutdown hooks. Internal. */
public final class JvmExit {
    private JvmExit() {}

    /** Returns whether the shutdown hooks have started. */
    public static boolean hasBegun() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException exiting) {
            return true;
        }
    }

    /** Prints a loss to standard error during the exit, because Log4j 2 and the JDK's logging stop in hooks of their own. */
    static void printLoss(String member, ShutdownReport report) {
        if ((report.lostData() || report.abandonedTasks() > 0) && hasBegun()) {
            String loss = report.lostData() ? "has failed to hand over its data" : "has abandoned running work";
            System.err.println("Hearsay: member '" + member + "' " + loss + " (" + report + ")");
        }
    }
}
