package dev.hearsay.agent.http.server;

import java.time.Duration;

/**
 * The limits of an HTTP interface. The defaults are guesses.
 *
 * @param bodyBytes the longest body; a longer one gets 413
 * @param headerBytes the longest request line with its headers; a longer one gets 414 or 431
 * @param requests the most requests at a time, including streams; a further one gets 503
 * @param streams the most streams at a time; a further one gets 503
 * @param connections the most connections; further ones wait in the kernel's queue
 * @param idle how long a client may take to send the next head, or be silent in a body or an answer, before it is closed
 * @param heartbeat how often a quiet stream sends a comment, so that each end notices when the other is gone
 */
public record HttpLimits(
        int bodyBytes, int headerBytes, int requests, int streams, int connections, Duration idle, Duration heartbeat) {
    public static final HttpLimits DEFAULTS =
            new HttpLimits(1 << 20, 8192, 256, 64, 1024, Duration.ofSeconds(30), Duration.ofSeconds(15));
}
