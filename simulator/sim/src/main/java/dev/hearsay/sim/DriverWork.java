package dev.hearsay.sim;

import dev.hearsay.sim.digest.Digest;

/** Work that takes a slow machine as long as an input does, but is for the layers above the core. */
final class DriverWork extends OwnInput {
    private final Runnable work;

    DriverWork(long time, SimProcess process, Runnable work) {
        super(time, process, process.node().nextSequence(), Digest.COMMAND, 0);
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
