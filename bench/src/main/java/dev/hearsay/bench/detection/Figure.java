package dev.hearsay.bench.detection;

/** What {@link Peers} measures, in the order of its table. */
enum Figure {
    CPU("Idle CPU per member", "millicores"),
    BYTES("Idle traffic per member", "B/s"),
    NEWS("Message to all", "ms"),
    KILLED("kill -9 seen by all", "s"),
    STOPPED("SIGSTOP seen by all", "s");

    final String title;

    Figure(String what, String unit) {
        this.title = what + ", " + unit;
    }
}
