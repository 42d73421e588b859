package dev.hearsay.node.runtime;

import java.util.Locale;
import java.util.Map;

/**
 * Where a member runs, by its tags in lower case. Zones of one name in two regions differ.
 *
 * @param region empty without the tag
 * @param zone empty without the tag
 */
public record Locality(String region, String zone) implements Comparable<Locality> {
    public static final String ZONE_TAG = "zone";
    public static final String REGION_TAG = "region";
    public static final Locality UNKNOWN = new Locality("", "");

    public static Locality of(Map<String, String> tags) {
        return new Locality(tag(tags, REGION_TAG), tag(tags, ZONE_TAG));
    }

    private static String tag(Map<String, String> tags, String key) {
        return tags.getOrDefault(key, "").strip().toLowerCase(Locale.ROOT);
    }

    public boolean isKnown() {
        return !region.isEmpty() || !zone.isEmpty();
    }

    /** A missing region counts as the other one, so that look-ups stay balanced while the tag is being added. */
    public boolean sharesRegion(Locality other) {
        return region.isEmpty() || other.region.isEmpty() || region.equals(other.region);
    }

    /** Returns 0 for this zone, 1 for this region, and 2 beyond. From an unknown locality, all are 0. */
    public int distance(Locality other) {
        if (!isKnown()) {
            return 0;
        }
        return !sharesRegion(other) ? 2 : zone.isEmpty() || zone.equals(other.zone) ? 0 : 1;
    }

    @Override
    public int compareTo(Locality other) {
        return region.equals(other.region) ? zone.compareTo(other.zone) : region.compareTo(other.region);
    }

    @Override
    public String toString() {
        return region.isEmpty() ? zone : region + "/" + zone;
    }
}
