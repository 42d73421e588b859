package dev.hearsay.bench.events;

/** What carries news from one member to all. */
public enum Carrier {
    EVENTS,
    TAGS,
    WRITES
}
