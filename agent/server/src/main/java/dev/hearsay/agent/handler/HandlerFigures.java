package dev.hearsay.agent.handler;

import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;

/** The counters of all of an agent's event handlers. */
final class HandlerFigures {
    final AtomicLong runs = new AtomicLong();
    final AtomicLong failed = new AtomicLong();
    final AtomicLong killed = new AtomicLong();
    final AtomicLong dropped = new AtomicLong();

    /** Returns the counters by name, as {@code info} shows them. */
    Map<String, Long> byName() {
        Map<String, Long> figures = new TreeMap<>();
        figures.put("handler_events_dropped", dropped.get());
        figures.put("handler_runs", runs.get());
        figures.put("handler_runs_failed", failed.get());
        figures.put("handler_runs_killed", killed.get());
        return figures;
    }
}
