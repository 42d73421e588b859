package dev.hearsay.agent.handler;

import dev.hearsay.agent.NamedCounters;
import java.util.concurrent.atomic.AtomicLong;

/** The counters of all of an agent's event handlers. */
final class HandlerFigures extends NamedCounters {
    final AtomicLong runs = counter("handler_runs");
    final AtomicLong failed = counter("handler_runs_failed");
    final AtomicLong killed = counter("handler_runs_killed");
    final AtomicLong dropped = counter("handler_events_dropped");
}
