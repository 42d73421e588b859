package dev.hearsay.api.partition;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * Assigns partitions by rendezvous hashing with bounded loads. Pairs of member and partition are visited by rising
 * score. A pair is taken unless the partition, the member or its zone is full.
 *
 * <p>A member's scores come from a permutation ({@link Ranking}), as in Maglev, instead of independent hashes. That
 * halves the variance of shares, so the load limit moves fewer partitions. It also yields the pairs in order, so about
 * count x ln(count) are visited instead of count x members.
 *
 * <p>Members of different releases must compute the same map. Do not change the result.
 */
final class Placement {
    private final List<Participant> members;
    private final PartitionSettings settings;
    private final Ranking ranking;
    private final int replicas;
    private final int[] zoneSizes;
    private final double[] zoneWeights;

    /** Indexes of members, by partition. The first {@code filled[partition]} are set. */
    private final int[][] owners;

    private final int[] filled;
    private final int[] loads;

    private Placement(List<Participant> members, PartitionSettings settings) {
        this.members = members;
        this.settings = settings;
        this.ranking = new Ranking(settings.count());
        this.replicas = Math.min(settings.replicas(), members.size());
        this.owners = new int[settings.count()][replicas];
        this.filled = new int[settings.count()];
        this.loads = new int[members.size()];
        int zones = members.stream().mapToInt(Participant::zone).max().orElse(-1) + 1;
        this.zoneSizes = new int[zones];
        this.zoneWeights = new double[zones];
        for (Participant member : members) {
            zoneSizes[member.zone()]++;
            zoneWeights[member.zone()] += member.weight();
        }
    }

    /** Returns the names of each partition's replicas, the owner first. */
    static List<List<String>> of(List<Participant> members, PartitionSettings settings) {
        return new Placement(members, settings).place();
    }

    private List<List<String>> place() {
        // Owners come first, so they have a limit of their own and do not depend on the number of replicas.
        int copies = Math.min(1, replicas);
        fill(copies, 1);
        for (int perZone = 1; copies < replicas; perZone++) {
            int room = 0;
            for (int size : zoneSizes) {
                room += Math.min(size, perZone);
            }
            copies = Math.min(replicas, room);
            fill(copies, perZone);
        }
        return Arrays.stream(owners).map(this::names).toList();
    }

    private List<String> names(int[] indexes) {
        String[] names = new String[indexes.length];
        Arrays.setAll(names, i -> members.get(indexes[i]).name());
        return List.of(names);
    }

    private void fill(int copies, int perZone) {
        Stage stage = new Stage(copies, perZone);
        // The last copies may fit only on full members. Distinct members and zones matter more than the limit.
        for (int excess = 0; stage.open > 0; excess += 1 + excess / 4) {
            stage.run(excess);
        }
    }

    /** Brings all partitions to a number of copies, with at most so many in one zone. */
    private final class Stage {
        private final int copies;
        private final int perZone;
        private final int[] limits;

        /** How many of the open partitions each zone has no room for. */
        private final int[] barred = new int[zoneSizes.length];

        /** How many partitions lack a copy. */
        private int open;

        Stage(int copies, int perZone) {
            this.copies = copies;
            this.perZone = perZone;
            double[] shares = sharesPerWeight();
            this.limits = members.stream()
                    .mapToInt(member -> limit(member.weight() * shares[member.zone()]))
                    .toArray();
            for (int partition = 0; partition < owners.length; partition++) {
                tally(partition, 1);
            }
        }

        private int limit(double share) {
            if (settings.load() == PartitionSettings.NO_LOAD_LIMIT) {
                return owners.length;
            }
            double roundingError = 1e-9;
            return (int) Math.max(Math.ceil(share - roundingError), share * settings.load() + roundingError);
        }

        private int room(int zone) {
            return Math.min(zoneSizes[zone], perZone);
        }

        /** Divides the copies by weight. What a zone has no room for goes to the other zones. */
        private double[] sharesPerWeight() {
            List<Integer> roomiestFirst = IntStream.range(0, zoneSizes.length)
                    .boxed()
                    .sorted(Comparator.comparingDouble(zone -> zoneWeights[zone] / room(zone)))
                    .toList();
            double[] weightUpTo = new double[zoneSizes.length + 1];
            for (int i = 0; i < zoneSizes.length; i++) {
                weightUpTo[i + 1] = weightUpTo[i] + zoneWeights[roomiestFirst.get(i)];
            }
            double[] shares = new double[zoneSizes.length];
            double left = (double) copies * owners.length;
            for (int i = zoneSizes.length - 1; i >= 0; i--) {
                int zone = roomiestFirst.get(i);
                shares[zone] = Math.min(left / weightUpTo[i + 1], room(zone) * (owners.length / zoneWeights[zone]));
                left -= shares[zone] * zoneWeights[zone];
            }
            return shares;
        }

        void run(int excess) {
            PriorityQueue<Bid> bids = new PriorityQueue<>(members.size());
            for (int member = 0; member < members.size(); member++) {
                bid(bids, member, 0, excess);
            }
            while (open > 0 && !bids.isEmpty()) {
                Bid bid = bids.remove();
                if (fits(bid.member(), bid.partition())) {
                    tally(bid.partition(), -1);
                    owners[bid.partition()][filled[bid.partition()]++] = bid.member();
                    loads[bid.member()]++;
                    tally(bid.partition(), 1);
                }
                bid(bids, bid.member(), bid.rank() + 1, excess);
            }
        }

        /** Queues the member's next pair, unless it can take no more. */
        private void bid(PriorityQueue<Bid> bids, int member, int fromRank, int excess) {
            Participant candidate = members.get(member);
            if (fromRank == owners.length
                    || loads[member] >= limits[member] + excess
                    || barred[candidate.zone()] == open) {
                return;
            }
            // A pair that does not fit never will. Skipping a few is cheaper than queueing them.
            int lastRank = Math.min(owners.length - 1, fromRank + 16);
            int rank = fromRank;
            int partition = ranking.partition(candidate, rank);
            while (rank < lastRank && filled[partition] == copies) {
                partition = ranking.partition(candidate, ++rank);
            }
            bids.add(new Bid(ranking.score(candidate, rank), member, rank, partition));
        }

        private boolean fits(int member, int partition) {
            for (int i = 0; i < filled[partition]; i++) {
                if (owners[partition][i] == member) {
                    return false;
                }
            }
            return filled[partition] < copies
                    && inZone(members.get(member).zone(), partition, filled[partition]) < perZone;
        }

        /** Adds a partition to {@link #open} and {@link #barred}, or takes it out. */
        private void tally(int partition, int sign) {
            if (filled[partition] == copies) {
                return;
            }
            open += sign;
            for (int i = 0; i < filled[partition]; i++) {
                int zone = members.get(owners[partition][i]).zone();
                if (inZone(zone, partition, i + 1) == room(zone)) {
                    barred[zone] += sign;
                }
            }
        }

        private int inZone(int zone, int partition, int amongFirst) {
            int found = 0;
            for (int i = 0; i < amongFirst; i++) {
                found += members.get(owners[partition][i]).zone() == zone ? 1 : 0;
            }
            return found;
        }
    }

    private record Bid(double score, int member, int rank, int partition) implements Comparable<Bid> {
        @Override
        public int compareTo(Bid other) {
            int order = Double.compare(score, other.score);
            return order != 0 ? order : Integer.compare(member, other.member);
        }
    }
}
