package dev.hearsay.api.message;

import static java.util.Objects.requireNonNull;

import java.time.Duration;

/**
 * A member's limits for requests, and for the connections that carry requests and topics. Start from {@link #DEFAULTS}.
 * All values are positive, and times are at most a day.
 *
 * <p>A member on real sockets lowers the default byte limits to fit a small heap. Changing either byte limit turns that off
 * for requests, and changing {@code maxBufferedBytes} also for topics.
 *
 * @param timeout how long a sender waits, unless the {@link RequestType} has a timeout
 * @param maxRequestsInFlight the most unfinished requests and messages, per member and direction
 * @param maxBytesInFlight the most payload bytes in those
 * @param maxBufferedBytes the most bytes for all members together, in each of three places: waiting to be sent,
 *     partly received, and with handlers. Topics keep up to a quarter of this for history and repairs
 * @param maxLinks the most connections, opened and accepted
 * @param idleTimeout an unused or stalled connection closes after one to two such periods
 */
public record MessageConfig(
        Duration timeout,
        int maxRequestsInFlight,
        long maxBytesInFlight,
        long maxBufferedBytes,
        int maxLinks,
        Duration idleTimeout) {
    /** 10 s, 16,384 requests and 64 MiB in flight, 256 MiB buffered, 1,024 connections, one idle minute. */
    public static final MessageConfig DEFAULTS =
            new MessageConfig(Duration.ofSeconds(10), 16_384, 64L << 20, 256L << 20, 1024, Duration.ofMinutes(1));

    /**
     * Checks the values.
     *
     * @throws IllegalArgumentException if one is out of range
     */
    public MessageConfig {
        checkTime("timeout", timeout);
        checkPositive("maxRequestsInFlight", maxRequestsInFlight);
        checkPositive("maxBytesInFlight", maxBytesInFlight);
        checkPositive("maxBufferedBytes", maxBufferedBytes);
        checkPositive("maxLinks", maxLinks);
        checkTime("idleTimeout", idleTimeout);
    }

    /** Returns a copy with another {@link #timeout()}. */
    public MessageConfig withTimeout(Duration value) {
        return new MessageConfig(value, maxRequestsInFlight, maxBytesInFlight, maxBufferedBytes, maxLinks, idleTimeout);
    }

    /** Returns a copy with another {@link #maxRequestsInFlight()}. */
    public MessageConfig withMaxRequestsInFlight(int value) {
        return new MessageConfig(timeout, value, maxBytesInFlight, maxBufferedBytes, maxLinks, idleTimeout);
    }

    /** Returns a copy with another {@link #maxBytesInFlight()}. */
    public MessageConfig withMaxBytesInFlight(long value) {
        return new MessageConfig(timeout, maxRequestsInFlight, value, maxBufferedBytes, maxLinks, idleTimeout);
    }

    /** Returns a copy with another {@link #maxBufferedBytes()}. */
    public MessageConfig withMaxBufferedBytes(long value) {
        return new MessageConfig(timeout, maxRequestsInFlight, maxBytesInFlight, value, maxLinks, idleTimeout);
    }

    /** Returns a copy with another {@link #maxLinks()}. */
    public MessageConfig withMaxLinks(int value) {
        return new MessageConfig(timeout, maxRequestsInFlight, maxBytesInFlight, maxBufferedBytes, value, idleTimeout);
    }

    /** Returns a copy with another {@link #idleTimeout()}. */
    public MessageConfig withIdleTimeout(Duration value) {
        return new MessageConfig(timeout, maxRequestsInFlight, maxBytesInFlight, maxBufferedBytes, maxLinks, value);
    }

    static void checkTime(String name, Duration value) {
        requireNonNull(value, name + " is null");
        if (value.isNegative() || value.isZero() || value.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(name + " is " + value + ": must be more than zero, and at most a day");
        }
    }

    private static void checkPositive(String name, long value) {
        if (value < 1) {
            throw new IllegalArgumentException(name + " is " + value + ": must be at least 1");
        }
    }
}
