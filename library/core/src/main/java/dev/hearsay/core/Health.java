package dev.hearsay.core;

/**
 * Explains a node's local health score.
 *
 * @param reason the present cause of the score
 * @param worstLagNanos the worst lag in the last minute; 0 if none was measured
 * @param lastPauseNanos the length of the node's last pause; 0 if it never paused
 * @param lastCollectionNanos how much of that was garbage collection
 */
public record Health(HealthReason reason, long worstLagNanos, long lastPauseNanos, long lastCollectionNanos) {}
