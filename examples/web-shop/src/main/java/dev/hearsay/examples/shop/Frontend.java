package dev.hearsay.examples.shop;

/** A port of HAProxy. All frontends lead to the same instances, so one kill tests them all. */
record Frontend(Detection detection, boolean retries, int port) {}
