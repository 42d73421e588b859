package dev.hearsay.node.topic;

import dev.hearsay.node.runtime.Locality;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Shapes a topic's {@link Overlay} by zones, so that a payload enters each zone at most twice. Each zone has its own ring.
 * Its first two subscribers by the topic's hash are its <em>entries</em>, which also announce to the entries of other zones.
 *
 * <p>Entries may hang, and members may disagree on who they are. So the successors on the ring of all subscribers remain
 * as <em>backups</em>, which get announcements less often. Following one from another zone is a <em>detour</em>.
 *
 * <p>A member without a zone keeps all its edges on the ring of all subscribers, in both directions.
 */
final class ZoneOverlay {
    /** With two, one can fail without a detour. */
    private static final int ENTRIES = 2;

    /** More zones than these stand on a ring, instead of all announcing to all. A guess. */
    private static final int MAX_MESHED_ZONES = 8;

    private record Shape(List<String> neighbors, List<String> backups, boolean entry) {}

    private final String topic;
    private final String self;
    private final Overlay all;

    /** The other subscribers that have a zone. */
    private final Map<String, Locality> zoned = new TreeMap<>();

    private Locality own = Locality.UNKNOWN;
    private boolean subscribed;
    private @Nullable Shape shape;

    ZoneOverlay(String topic, String self) {
        this.topic = topic;
        this.self = self;
        this.all = new Overlay(topic, self);
    }

    void placeSelf(Locality locality, boolean subscribes) {
        if (!own.equals(locality) || subscribed != subscribes) {
            own = locality;
            subscribed = subscribes;
            shape = null;
        }
    }

    /** Adds a subscriber other than this node, or moves it. */
    void add(String member, Locality locality) {
        all.add(member);
        zoned.compute(member, (name, before) -> locality.isKnown() ? locality : null);
        shape = null;
    }

    void remove(String member) {
        all.remove(member);
        zoned.remove(member);
        shape = null;
    }

    /** Returns all members that get announcements, including the backups. */
    List<String> neighbors() {
        return shape().neighbors;
    }

    List<String> backups() {
        return shape().backups;
    }

    /** Returns whether payloads from that member would cross a border that this node should leave to others. */
    boolean isDetour(String member, String publisher, Function<String, Locality> lookUp) {
        if (!own.isKnown()) {
            return false;
        }
        Locality from = Objects.requireNonNullElseGet(zoned.get(member), () -> lookUp.apply(member));
        return from.isKnown() && !from.equals(own) && (!shape().entry || own.equals(lookUp.apply(publisher)));
    }

    private Shape shape() {
        if (shape == null) {
            shape = own.isKnown() ? byZones() : new Shape(all.neighbors(), List.of(), false);
        }
        return shape;
    }

    private Shape byZones() {
        Map<Locality, List<String>> zones = new TreeMap<>();
        zoned.forEach((member, zone) ->
                zones.computeIfAbsent(zone, absent -> new ArrayList<>()).add(member));
        List<String> local = Objects.requireNonNullElse(zones.remove(own), List.of());
        Set<String> chosen = new LinkedHashSet<>(neighborsOnRing(self, local.stream()));
        boolean entry = local.isEmpty()
                || (subscribed
                        && entries(Stream.concat(local.stream(), Stream.of(self)))
                                .contains(self));
        if (entry) {
            List<String> near =
                    neighborsOnRing(own.toString(), zones.keySet().stream().map(Locality::toString));
            zones.forEach((zone, members) -> {
                if (zones.size() < MAX_MESHED_ZONES || near.contains(zone.toString())) {
                    chosen.addAll(entries(members.stream()));
                }
            });
        }
        all.neighbors().stream().filter(member -> !zoned.containsKey(member)).forEach(chosen::add);
        List<String> backups = all.successors().stream()
                .filter(member -> !chosen.contains(member))
                .toList();
        chosen.addAll(backups);
        return new Shape(List.copyOf(chosen), backups, entry);
    }

    private List<String> entries(Stream<String> members) {
        return members.sorted(Comparator.comparingLong(all::hash))
                .limit(ENTRIES)
                .toList();
    }

    private List<String> neighborsOnRing(String origin, Stream<String> others) {
        Overlay ring = new Overlay(topic, origin);
        others.forEach(ring::add);
        return ring.neighbors();
    }
}
