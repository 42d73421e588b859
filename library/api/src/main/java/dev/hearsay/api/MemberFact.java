package dev.hearsay.api;

import dev.hearsay.core.Bytes;

/**
 * A per-member value: what a member states about itself. The command line and HTTP call it a fact.
 *
 * @param member the member's name
 * @param key the whole key
 * @param value the value
 */
public record MemberFact(String member, String key, Bytes value) {}
