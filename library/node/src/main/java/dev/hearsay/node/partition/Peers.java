package dev.hearsay.node.partition;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.callback.Promises;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The other members that may hold partitions, and what they say about them. Runs on the loop, and completes there. */
final class Peers {
    /**
     * A member's answer.
     *
     * @param unasked members that it thinks may hold partitions, and that this node cannot ask
     */
    record Answer(List<Inventory.Item> items, List<String> unasked) {}

    private final Host host;
    private final String handover;
    private final Routes routes;
    private final Silences silences;
    private final Absentees absentees;

    /** The map's members, and running members that were in it. */
    private final Set<String> names = new TreeSet<>();

    /** Former peers that are listed as failed. One that comes back may hold partitions, in the map or not. */
    private final Set<String> failed = new TreeSet<>();

    private PartitionMap map;

    Peers(Host host, String handover, PartitionMap map, Routes routes, Silences silences, Absentees absentees) {
        this.host = host;
        this.handover = handover;
        this.map = map;
        this.routes = routes;
        this.silences = silences;
        this.absentees = absentees;
    }

    void follow(PartitionMap next) {
        for (String name : names) {
            if (host.failed(name) && !absentees.contains(name)) {
                failed.add(name);
                silences.begin(name, map);
            }
        }
        map = next;
        failed.forEach(this::add);
        failed.removeIf(name -> !host.failed(name));
        names.removeIf(name -> !host.running(name));
        map.members().forEach(this::add);
        for (ClusterMember member : host.members().all()) {
            if (handsOver(member)) {
                add(member.name());
            }
        }
    }

    /** Adds every running member. Those without this handover drop out when they are asked. */
    void addAll() {
        host.members().all().forEach(member -> add(member.name()));
    }

    private void add(String name) {
        if (!names.contains(name) && !name.equals(host.name()) && host.running(name)) {
            names.add(name);
        }
    }

    /** A member has asked this node, and may acquire partitions next. */
    void onAsked(String name) {
        add(name);
        absentees.onPresent(name);
        if (host.failed(name)) {
            failed.add(name);
            silences.begin(name, map);
        }
    }

    /** Returns whether a member that another node sees running is unknown or gone here. Gossip settles that soon. */
    boolean awaitsNewsOf(String name) {
        return !host.running(name) && !host.failed(name);
    }

    List<String> names() {
        return List.copyOf(names);
    }

    List<String> outside() {
        return names.stream().filter(name -> !inMap(name)).toList();
    }

    private boolean inMap(String name) {
        return Collections.binarySearch(map.members(), name) >= 0;
    }

    /** Returns whether a peer is marked as leaving although it has not begun to hand over. The mark may be a stale one. */
    boolean anyMayStay() {
        return names.stream()
                .flatMap(name -> host.members().find(name).stream())
                .anyMatch(member -> member.status() == ClusterMember.Status.LEAVING
                        && !member.tags().containsKey(Partitions.LEAVING_TAG));
    }

    /** Returns whether a peer runs the handover, and has not begun to end it. */
    boolean anyKeepsRunning() {
        return names.stream()
                .filter(absentees::seenPresent)
                .flatMap(name -> host.members().find(name).stream())
                .anyMatch(member -> !handsOver(member));
    }

    private boolean handsOver(ClusterMember member) {
        return member.tags().containsKey(Partitions.LEAVING_TAG)
                || member.tags().containsKey(NodePartitions.closedTag(handover));
    }

    /** Completes with what a member has of these partitions. Learns of further peers. */
    CompletableFuture<Answer> inventory(String member, Inventory ours) {
        byte[] payload = Inventory.CODEC.encode(ours.from(host.name(), List.of()));
        return routes.request(member, Routes.INVENTORY + handover, payload).handle((reply, failure) -> {
            if (failure == null) {
                absentees.onPresent(member);
                return read(member, ours, Inventory.CODEC.decode(reply));
            }
            if (!Routes.absent(failure)) {
                throw new CompletionException(Promises.cause(failure));
            }
            // It holds nothing, and will ask this node before it acquires anything.
            if (inMap(member)) {
                absentees.onAbsent(member);
            } else if (!absentees.seenPresent(member)) {
                names.remove(member);
            }
            return new Answer(List.of(), List.of());
        });
    }

    private Answer read(String member, Inventory ours, Inventory theirs) {
        if (theirs.keyspace() != ours.keyspace()) {
            throw new IllegalStateException(
                    member + " has another count or keyHash: all members must have the same settings");
        }
        Set<String> unasked = new TreeSet<>();
        for (String peer : theirs.peers()) {
            if (awaitsNewsOf(peer)) {
                throw new IllegalStateException(member + " sees " + peer + " running, and this node does not");
            }
            add(peer);
            if (host.failed(peer) && !silences.gone(peer)) {
                unasked.add(peer);
            }
        }
        for (String peer : theirs.silent()) {
            add(peer);
            if (!silences.witnessed(peer)
                    && (host.failed(peer) || host.members().find(peer).isEmpty())) {
                unasked.add(peer);
            }
        }
        return new Answer(theirs.items(), List.copyOf(unasked));
    }

    static IllegalStateException otherMap(String member) {
        return new IllegalStateException(
                member + " has another map: all members must have the same settings and see the same members");
    }
}
