package dev.hearsay.sim;

import dev.hearsay.core.Timer;
import dev.hearsay.sim.digest.Digest;

/** A timer comes due in the process that asked for it. */
final class TimerDue extends OwnInput {
    private final Timer timer;

    TimerDue(long time, SimProcess process, long sequence, Timer timer) {
        this(time, process, sequence, timer, process.engine().look(timer));
    }

    private TimerDue(long time, SimProcess process, long sequence, Timer timer, Digest seen) {
        super(time, process, sequence, seen.kind(), seen.hash());
        this.timer = timer;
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
    Object content() {
        return timer;
    }
}
