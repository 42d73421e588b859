package dev.hearsay.sim.cluster;

import java.util.List;
import java.util.regex.Pattern;

/** Names a callback that does not return, and has its stack. As an {@link Error}, it passes the callback's usual catch clauses. */
final class BlockedCallback extends Error {
    private static final long serialVersionUID = 1;

    /** The classes between a process and its application's callback. */
    private static final Pattern CALLERS = Pattern.compile(
            "(java|jdk|sun)\\..*|.*\\$\\$Lambda.*"
                    + "|dev\\.hearsay\\.(api\\.|node\\.|sim\\.cluster\\.(Virtual|SimulatedClusters\\b|Supervisor\\b|Watchdog\\b)).*");

    /** The methods that call watched code. */
    private static final List<String> ENTRIES =
            List.of(VirtualProcess.class.getName() + ".run", SimulatedClusters.class.getName() + ".holds");

    BlockedCallback(StackTraceElement[] stack) {
        super("the callback " + name(stack) + " does not return, so virtual time cannot pass. It may wait only in "
                + "SimulatedClusters.sleep or for a future that the fixture has made, which excludes that of allOf, "
                + "and never for a lock that a sleeping callback holds. If it "
                + "only needs more real time, raise blockingLimit");
        setStackTrace(stack);
    }

    /** Returns the outermost frame of the application above the process that has called it. */
    static String name(StackTraceElement[] stack) {
        String name = "at the top of the cause's stack";
        for (StackTraceElement frame : stack) {
            if (ENTRIES.contains(frame.getClassName() + "." + frame.getMethodName())) {
                break;
            }
            if (!CALLERS.matcher(frame.getClassName()).matches()) {
                name = frame.getClassName() + "." + frame.getMethodName() + "(" + frame.getFileName() + ":"
                        + frame.getLineNumber() + ")";
            }
        }
        return name;
    }
}
