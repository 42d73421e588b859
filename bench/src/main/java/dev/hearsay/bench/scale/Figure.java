package dev.hearsay.bench.scale;

import java.util.List;
import java.util.stream.Stream;

/**
 * What the {@link Experiment} measures, in the order of its table. Costs are those of the mean member. A bound is for
 * {@value #BOUNDED_MEMBERS} members, and at most about a third above the usual value.
 */
enum Figure {
    START_SECONDS("cold start: all list all, s"),
    START_CPU("cold start: CPU, ms"),
    START_PAYLOAD("cold start: payload, kB", 45),
    REST_CPU("at rest: CPU, millicores"),
    REST_PAYLOAD("at rest: payload, B/s", 150),
    REST_BYTES("at rest: with headers, B/s"),
    REST_DATAGRAMS("at rest: datagrams a second", 2.7),
    EVENT_MILLIS("an event reaches all, ms"),
    EVENT_DATAGRAMS("an event: datagrams", 16),
    WRITE_MILLIS("a write reaches all, ms"),
    WRITE_DATAGRAMS("a write: datagrams", 21),
    KILL_SECONDS("all know of kill -9, s"),
    HANG_SECONDS("all know of a hang, s"),
    FALSE_SUSPICIONS("members that suspected a healthy one", 0),
    UPDATE_SECONDS("update: duration, s"),
    UPDATE_SHUTDOWN_SECONDS("update: longest shutdown, s"),
    UPDATE_CPU("update: CPU, ms"),
    UPDATE_PAYLOAD("update: payload, kB", 180),
    UPDATE_MISSING_WRITES("update: writes that a new member lacks", 0),
    UPDATE_LOSS_REPORTS("update: members that reported a loss", 0),
    FALSE_FAILURES("members that declared a healthy one failed", 0),
    PAUSES("pauses of 250 ms or more");

    static final int BOUNDED_MEMBERS = 200;

    /** The bounds that hold in virtual time, where no figure depends on the machine. */
    static final List<Figure> SIMULATED_BOUNDS =
            Stream.of(values()).filter(figure -> Double.isFinite(figure.bound)).toList();

    /** The bounds that also hold on real sockets. Late members send more, so their traffic depends on the machine. */
    static final List<Figure> REAL_BOUNDS = List.of(UPDATE_MISSING_WRITES, UPDATE_LOSS_REPORTS, FALSE_FAILURES);

    final String title;
    final double bound;

    Figure(String title) {
        this(title, Double.POSITIVE_INFINITY);
    }

    Figure(String title, double bound) {
        this.title = title;
        this.bound = bound;
    }
}
