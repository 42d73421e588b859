package dev.hearsay.lab;

import java.util.Arrays;

/**
 * Collects a run's events for a page, in one array with {@value #STRIDE} numbers for each.
 *
 * <p>Records describe changes. At time 0 all processes are up and believed alive, and none has the rumor. A packet is
 * recorded when it is sent. SWIM's streams are only counted.
 */
final class Records {
    /** The numbers in a record: its kind, its time in milliseconds, and four that depend on the kind. */
    static final int STRIDE = 6;

    /**
     * The most records that a page may ask for at once. A guess. A few more may come, as the records of one moment stay
     * together.
     */
    static final int MAX_RECORDS = 1_000_000;

    /** Node, state (0 up, 1 paused, 2 down, 3 left). */
    static final int PROCESS = 0;

    /** Node, standing (0 uninformed, 1 spreading, 2 quiet), source (-1 for itself). */
    static final int RUMOR = 1;

    /** Observer, member, belief (0 alive, 1 suspect, 2 failed, 3 left, 4 unknown), accuser or -1. */
    static final int BELIEF = 2;

    /**
     * Sender, receiver, arrival in ms (-1 if lost), class: 0 rumor, 1 announcement, digest or request, 2 ping, 3 ack,
     * 4 indirect ping, 5 membership news, 6 stream, 7 from the server.
     */
    static final int PACKET = 3;

    /** Node, by how much the value that it reads of a shared counter has risen. */
    static final int COUNTER = 4;

    private static final int FIRST_CAPACITY = 1024;
    private static final double NANOS_PER_MILLI = 1e6;

    private double[] values = new double[FIRST_CAPACITY * STRIDE];
    private int count;

    /** Returns the number of records. */
    int count() {
        return count;
    }

    void process(double nanos, int node, int state) {
        add(PROCESS, nanos, node, state, 0, 0);
    }

    void rumor(double nanos, int node, int standing, int source) {
        add(RUMOR, nanos, node, standing, source, 0);
    }

    void belief(double nanos, int observer, int member, int belief, int accuser) {
        add(BELIEF, nanos, observer, member, belief, accuser);
    }

    void counter(double nanos, int node, double rise) {
        add(COUNTER, nanos, node, rise, 0, 0);
    }

    /** Records a packet. {@code arrives} is negative if it is lost. */
    void packet(double nanos, int from, int to, double arrives, int type) {
        add(PACKET, nanos, from, to, arrives < 0 ? -1 : arrives / NANOS_PER_MILLI, type);
    }

    /** Removes and returns all records. */
    double[] take() {
        double[] taken = Arrays.copyOf(values, count * STRIDE);
        count = 0;
        return taken;
    }

    private void add(int kind, double nanos, double a, double b, double c, double d) {
        int at = count * STRIDE;
        if (at == values.length) {
            values = Arrays.copyOf(values, at * 2);
        }
        values[at] = kind;
        values[at + 1] = nanos / NANOS_PER_MILLI;
        values[at + 2] = a;
        values[at + 3] = b;
        values[at + 4] = c;
        values[at + 5] = d;
        count++;
    }
}
