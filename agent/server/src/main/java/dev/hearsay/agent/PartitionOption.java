package dev.hearsay.agent;

import dev.hearsay.api.partition.KeyHash;
import dev.hearsay.api.partition.PartitionSettings;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;

/** A setting of a partition map, as the command line and HTTP take it. */
public enum PartitionOption {
    AMONG,
    COUNT,
    REPLICAS,
    LOAD,
    ZONE_TAG,
    WEIGHT_TAG,
    KEY_HASH;

    /** Returns its name in a URL. */
    public String parameter() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns its name on the command line. */
    public String flag() {
        return "-" + parameter().replace('_', '-');
    }

    /**
     * Returns the settings with this option set.
     *
     * @throws IllegalArgumentException with the rule that the text breaks
     */
    public PartitionSettings set(PartitionSettings settings, String text) {
        return switch (this) {
            case AMONG -> among(settings, ValueParser.pair(text));
            case COUNT -> settings.withCount((int) ValueParser.number(text, 1, PartitionSettings.MAX_COUNT));
            case REPLICAS -> settings.withReplicas((int) ValueParser.number(text, 1, PartitionSettings.MAX_REPLICAS));
            case LOAD -> load(settings, text);
            case ZONE_TAG -> settings.withZoneTag(text);
            case WEIGHT_TAG -> settings.withWeightTag(text);
            case KEY_HASH -> settings.withKeyHash(keyHash(text));
        };
    }

    /**
     * Returns the settings for a caller that has not given {@link #LOAD}.
     *
     * @throws IllegalArgumentException if there are several replicas, whose load limit has no default
     */
    public static PartitionSettings withDefaultLoad(PartitionSettings settings) {
        if (settings.replicas() > 1) {
            throw new IllegalArgumentException("must be set with several replicas: none for a new ring, or "
                    + settings.load() + " for the map of a ring that already has data");
        }
        return settings;
    }

    private static PartitionSettings among(PartitionSettings settings, Map.Entry<String, String> filter) {
        if (settings.among().containsKey(filter.getKey())) {
            throw new IllegalArgumentException("a tag takes one expression: write alternatives as a|b");
        }
        return settings.withAmong(filter.getKey(), filter.getValue());
    }

    private static PartitionSettings load(PartitionSettings settings, String text) {
        if (text.strip().equals("none")) {
            return settings.withLoad(PartitionSettings.NO_LOAD_LIMIT);
        }
        try {
            return settings.withLoad(new BigDecimal(text.strip()).doubleValue());
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "must be none or a number from 1 to " + PartitionSettings.MAX_LOAD + ", such as 1.25", e);
        }
    }

    private static KeyHash keyHash(String text) {
        try {
            return KeyHash.valueOf(text.strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("must be default or redis", e);
        }
    }
}
