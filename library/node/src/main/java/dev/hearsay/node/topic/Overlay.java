package dev.hearsay.node.topic;

import dev.hearsay.core.Prng;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The members to which this node announces a topic. Subscribers stand on a ring by the hash of their names. Successors
 * keep the overlay connected, and Chord's fingers keep paths logarithmic. A join or failure changes few edges.
 */
final class Overlay {
    /** With the predecessor, each subscriber hears from at least four others. */
    private static final int SUCCESSORS = 3;

    private record Place(long distance, String member) {}

    private final long salt;
    private final long origin;
    private final TreeSet<Place> ring =
            new TreeSet<>(Comparator.comparingLong(Place::distance).thenComparing(Place::member));
    private @Nullable List<String> neighbors;

    Overlay(String topic, String self) {
        this.salt = topic.hashCode();
        this.origin = hash(self);
    }

    /** Adds a subscriber other than this node. */
    void add(String member) {
        if (ring.add(place(member))) {
            neighbors = null;
        }
    }

    void remove(String member) {
        if (ring.remove(place(member))) {
            neighbors = null;
        }
    }

    List<String> neighbors() {
        if (neighbors == null) {
            Set<Place> chosen = new LinkedHashSet<>();
            for (long distance = 1L << 62; distance > 0 && !ring.isEmpty(); distance >>= 1) {
                chosen.add(Objects.requireNonNullElse(ring.ceiling(new Place(distance, "")), ring.first()));
            }
            ring.stream().limit(SUCCESSORS).forEach(chosen::add);
            ring.descendingSet().stream().limit(1).forEach(chosen::add);
            neighbors = chosen.stream().map(Place::member).toList();
        }
        return neighbors;
    }

    List<String> successors() {
        return ring.stream().limit(SUCCESSORS).map(Place::member).toList();
    }

    private Place place(String member) {
        return new Place((hash(member) - origin) & Long.MAX_VALUE, member);
    }

    long hash(String member) {
        long hash = salt;
        for (int i = 0; i < member.length(); i++) {
            hash = Prng.mix(hash + member.charAt(i));
        }
        return hash;
    }
}
