package dev.hearsay.node.request;

import dev.hearsay.node.link.LinkCount;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.LogLimit;
import java.util.HashMap;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts and logs the exceptions of the application's request handlers. The caller gets only an exception's text, so this
 * log has the only stack trace. Each request and exception class gets one a minute, so that a frequent failure does not
 * hide a rare one. Thread-safe.
 */
final class HandlerFailures {
    private static final Logger log = LoggerFactory.getLogger(HandlerFailures.class);

    /** An application may make up the names of its requests. Further kinds share one limit. */
    private static final int MAX_KINDS = 100;

    private final Links links;
    private final Map<String, LogLimit> limits = new HashMap<>();
    private final LogLimit otherKinds = new LogLimit();

    HandlerFailures(Links links) {
        this.links = links;
    }

    /** @param request names the request, without its key or payload, which may be personal data */
    void report(String request, String from, Throwable failure) {
        links.counters.add(LinkCount.REQUESTS_IN_FAILED, 1);
        String heldBack;
        synchronized (this) {
            String kind = request + " " + failure.getClass().getName();
            LogLimit limit = limits.size() < MAX_KINDS
                    ? limits.computeIfAbsent(kind, first -> new LogLimit())
                    : limits.getOrDefault(kind, otherKinds);
            if (!limit.pass(links.loop.nanoTime())) {
                return;
            }
            heldBack = limit.takeHeldBack();
        }
        log.warn("{} from '{}' has failed{}", request, from, heldBack, failure);
    }
}
