package dev.hearsay.sim;

import dev.hearsay.core.Timer;

/** A timer comes due in the process that asked for it. */
final class TimerDue extends OwnInput {
    private final Timer timer;
    private final int kind;
    private final long digest;

    TimerDue(long time, SimProcess process, long sequence, Timer timer) {
        super(time, process, sequence);
        this.timer = timer;
        Digest seen = process.engine().look(timer);
        this.kind = seen.kind();
        this.digest = seen.hash();
    }

    /** Returns the same timer at another virtual time, after its machine's clock has changed speed. */
    TimerDue at(long moved) {
        return new TimerDue(moved, process, sequence, timer);
    }

    @Override
    void deliver(SimProcess to, long localNow) {
        to.core().onTimer(timer, localNow, to);
    }

    @Override
    int kind() {
        return kind;
    }

    @Override
    long digest() {
        return digest;
    }

    @Override
    Object content() {
        return timer;
    }
}
