package dev.hearsay.node.service;

import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.core.Prng;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** One listing, divided by a preference into a listing for each zone that gets calls. Any thread. */
final class ZoneListings {
    /** The golden ratio of 2^64. Its multiples spread evenly, so even a few calls keep the fractions. */
    private static final long STEP = 0x9E3779B97F4A7C15L;

    private record Part(Listing listing, double fraction) {}

    private final ZonePreference preference;
    private final List<Part> parts = new ArrayList<>();
    private final AtomicLong position;

    ZoneListings(ZonePreference preference, List<ServiceInstance> healthy, long seed) {
        this.preference = preference;
        this.position = new AtomicLong(seed);
        for (ZonePreference.Share share : preference.divide(healthy)) {
            Listing listing = new Listing(Prng.mix(seed));
            for (ServiceInstance instance : share.instances()) {
                listing = listing.with(instance);
            }
            parts.add(new Part(listing, share.fraction()));
        }
    }

    boolean follows(ZonePreference other) {
        return preference.equals(other);
    }

    /** Picks the zones in turn. */
    Listing next() {
        return at(position.getAndAdd(STEP));
    }

    /** Picks a zone by 64 random bits. */
    Listing at(long bits) {
        double point = (bits >>> 11) * 0x1p-53;
        for (Part part : parts) {
            point -= part.fraction;
            if (point < 0) {
                return part.listing;
            }
        }
        return parts.get(0).listing;
    }
}
