package dev.hearsay.api.service;

/**
 * Which instances {@linkplain Services#prefer lookups prefer}, by the members' tags {@code zone} and {@code region}.
 */
public enum Prefer {
    /** All instances are alike. */
    NONE,
    /** Those of this member's zone, as far as it has its share of the region's weight. The rest goes as with {@link #REGION}. */
    ZONE,
    /** Those of this member's region, or all if it has none with a weight above 0. */
    REGION
}
