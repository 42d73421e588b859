package dev.hearsay.api;

import dev.hearsay.core.Bytes;

/**
 * A fact that a member states about itself.
 *
 * @param member the member's name
 * @param key the whole key
 * @param value the value
 */
public record MemberFact(String member, String key, Bytes value) {}
