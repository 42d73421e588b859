package dev.hearsay.sim;

/** An input that a process has caused itself, and that is obsolete once the process is gone. */
abstract class OwnInput extends Input {
    final SimProcess process;

    OwnInput(long time, SimProcess process, long sequence, int kind, long digest) {
        super(time, process.node(), process.node().index(), sequence, kind, digest);
        this.process = process;
    }

    @Override
    public final void arrive() {
        process.engine().input(this);
    }

    @Override
    final boolean stale() {
        return node.process() != process;
    }
}
