package dev.hearsay;

import dev.hearsay.net.NetCluster;

/** Closes a member when the JVM exits, unless Spring does. */
final class ShutdownHook extends Thread {
    private static final String ADVICE =
            "Hearsay's shutdown hook has stopped the member. If a framework finishes requests at SIGTERM,"
                    + " set shutdownHook(false), and have the framework close the cluster";

    private final NetCluster cluster;

    private ShutdownHook(NetCluster cluster) {
        super("hearsay-shutdown");
        this.cluster = cluster;
    }

    /** Installs a hook until the member has closed. If the JVM is exiting, closes the member and throws. */
    static void install(NetCluster cluster) {
        Thread hook = new ShutdownHook(cluster);
        try {
            Runtime.getRuntime().addShutdownHook(hook);
        } catch (IllegalStateException e) {
            String member = "member '" + cluster.self().name() + "'";
            throw Opening.abort(cluster, new HearsayException(member + " cannot start while the JVM exits", e));
        }
        var _ = cluster.closed().whenComplete((closed, failure) -> {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException jvmIsExiting) {
                // The hook is running, and returns at once.
            }
        });
    }

    @Override
    public void run() {
        if (!cluster.hasFramework()) {
            cluster.closeWithAdvice(ADVICE);
        }
    }
}
