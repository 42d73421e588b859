package dev.hearsay.sim;

import dev.hearsay.sim.digest.Digest;

/** Work for the layers above the core, which waits among the inputs of a slow machine. */
final class DriverWork extends OwnInput {
    /** Whether it takes as long as an input, or no time. */
    final boolean charged;

    private final Runnable work;

    DriverWork(long time, SimProcess process, boolean charged, Runnable work) {
        super(time, process, process.node().nextSequence(), Digest.COMMAND, 0);
        this.charged = charged;
        this.work = work;
    }

    @Override
    void deliver(SimProcess to, long localNow) {
        work.run();
    }

    @Override
    Object content() {
        return "work of the driver";
    }
}
