package dev.hearsay.sim;

import dev.hearsay.sim.time.Occurrence;

/** An occurrence that ends as an input to the process of a node: it is traced, and it waits while the process is paused. */
abstract class Input extends Occurrence {
    final SimNode node;

    /** What kind of input this is, one of {@code Digest}'s numbers. */
    final int kind;

    /** A hash of the input's content. */
    final long digest;

    Input(long time, SimNode node, int from, long sequence, int kind, long digest) {
        super(time, node.index(), from, sequence);
        this.node = node;
        this.kind = kind;
        this.digest = digest;
    }

    /** Returns whether the input is obsolete: its process is gone, or its stream was answered already. */
    abstract boolean stale();

    /** Hands the input over. Called only while a process runs there and {@link #stale} is false. */
    abstract void deliver(SimProcess process, long localNow);

    /** Returns the input's content, for people. */
    abstract Object content();
}
