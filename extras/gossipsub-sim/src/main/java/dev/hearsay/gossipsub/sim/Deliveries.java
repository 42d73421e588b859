package dev.hearsay.gossipsub.sim;

import java.util.BitSet;
import java.util.List;

/** Measures how many valid messages reach a group of peers, and how late. Counts what is published after it is added. */
public final class Deliveries implements Observer {
    private static final int NANOS_PER_MILLI = 1_000_000;

    /** Longer delays count as this long. */
    private static final int MAX_MILLIS = 60_000;

    private final BitSet audience = new BitSet();
    private final BitSet counted = new BitSet();
    private final int[] byMillis = new int[MAX_MILLIS + 1];
    private long due;
    private long made;

    /** Measures deliveries to these peers. */
    public Deliveries(List<SimPeer> peers) {
        peers.forEach(peer -> audience.set(peer.index()));
    }

    @Override
    public void published(Publication publication) {
        if (publication.valid()) {
            counted.set(publication.number());
            due += audience.cardinality() - (audience.get(publication.author().index()) ? 1 : 0);
        }
    }

    @Override
    public void delivered(SimPeer peer, SimPeer from, Publication publication) {
        if (audience.get(peer.index()) && counted.get(publication.number())) {
            made++;
            byMillis[(int) Math.min(MAX_MILLIS, (peer.network.now() - publication.at()) / NANOS_PER_MILLI)]++;
        }
    }

    /** Returns how many deliveries there should be: one for each message and each peer but its author. */
    public long due() {
        return due;
    }

    /** Returns how many of them are missing. */
    public long lost() {
        return due - made;
    }

    /** Returns the delay within which that share, from 0 to 1, of the deliveries were made. */
    public int delayMillis(double share) {
        long sum = 0;
        for (int millis = 0; millis < MAX_MILLIS; millis++) {
            sum += byMillis[millis];
            if (sum >= share * made) {
                return millis;
            }
        }
        return MAX_MILLIS;
    }
}
