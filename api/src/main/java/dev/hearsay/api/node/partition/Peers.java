package dev.hearsay.api.node.partition;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The other members that may hold partitions, and the two requests to them. Runs on the loop, and completes there. */
final class Peers {
    /** A state follows a byte 1. An empty reply is a refusal. */
    private static final Codec<Optional<byte[]>> STATE = new Codec<>() {
        @Override
        public byte[] encode(Optional<byte[]> value) {
            return value.map(state -> ByteBuffer.allocate(1 + state.length)
                            .put((byte) 1)
                            .put(state)
                            .array())
                    .orElse(Holdings.NO_STATE);
        }

        @Override
        public Optional<byte[]> decode(byte[] bytes) {
            return bytes.length == 0 ? Optional.empty() : Optional.of(Arrays.copyOfRange(bytes, 1, bytes.length));
        }
    };

    final RequestType<Inventory, Inventory> inventoryType;
    final RequestType<Inventory, Optional<byte[]>> takeType;

    private final Host host;

    /** The map's members, and live members that were in it. */
    private final Set<String> names = new TreeSet<>();

    Peers(Host host, String name) {
        this.host = host;
        this.inventoryType = RequestType.of("hearsay.partitions.inventory/" + name, Inventory.CODEC, Inventory.CODEC);
        this.takeType = RequestType.of("hearsay.partitions.take/" + name, Inventory.CODEC, STATE);
    }

    void follow(PartitionMap map) {
        names.removeIf(name -> !running(name));
        map.members().forEach(this::add);
        for (ClusterMember member : host.cluster().members()) {
            if (member.tags().containsKey(Partitions.LEAVING_TAG)) {
                add(member.name());
            }
        }
    }

    void add(String name) {
        if (!names.contains(name) && !name.equals(host.name()) && running(name)) {
            names.add(name);
        }
    }

    boolean running(String name) {
        return host.cluster()
                .member(name)
                .filter(member -> member.status().live() && !member.restarting())
                .isPresent();
    }

    /** Returns whether a member that another node sees running is unknown or gone here. Gossip settles that soon. */
    boolean awaitsNewsOf(String name) {
        return !running(name)
                && host.cluster()
                        .member(name)
                        .filter(member -> member.status() == ClusterMember.Status.FAILED)
                        .isEmpty();
    }

    List<String> names() {
        return List.copyOf(names);
    }

    List<String> outside(PartitionMap map) {
        return names.stream()
                .filter(name -> Collections.binarySearch(map.members(), name) < 0)
                .toList();
    }

    /** Completes with what a member has of these partitions. Learns of further peers. */
    CompletableFuture<List<Inventory.Item>> inventory(String member, Inventory ours) {
        return host.onLoop(host.cluster().request(member, inventoryType, ours)).handle((theirs, failure) -> {
            if (failure instanceof NoHandlerException || failure instanceof UnsupportedMemberException) {
                // It holds nothing, and will ask this node before it acquires anything.
                return List.of();
            }
            if (failure != null) {
                throw new CompletionException(failure);
            }
            if (theirs.keyspace() != ours.keyspace()) {
                throw new IllegalStateException(
                        member + " has another count or keyHash: all members must have the same settings");
            }
            for (String peer : theirs.peers()) {
                if (awaitsNewsOf(peer)) {
                    throw new IllegalStateException(member + " sees " + peer + " running, and this node does not");
                }
                add(peer);
            }
            return theirs.items();
        });
    }

    /** Has a member release a partition, and completes with the state. */
    CompletableFuture<byte[]> take(String member, PartitionMap map, Inventory.Item item) {
        return host.onLoop(host.cluster().request(member, takeType, new Inventory(map, List.of(item))))
                .thenApply(state -> state.orElseThrow(() -> otherMap(member)));
    }

    static IllegalStateException otherMap(String member) {
        return new IllegalStateException(
                member + " has another map: all members must have the same settings and see the same members");
    }
}
