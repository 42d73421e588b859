package dev.hearsay.node.partition;

import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import java.util.Arrays;
import java.util.List;

/**
 * A summary of the members of a map, from which a peer can tell which of its own members the map has too. Names are hashed
 * into buckets, and each bucket has the sum of its hashes.
 *
 * <p>In a deploy, two maps usually differ by a few members. With √n buckets, both the digest and the names of a bucket that
 * differs take about √n words, instead of n for the whole list.
 */
record MemberDigest(List<Integer> sums) {
    /** Shows no member. */
    static final MemberDigest NONE = new MemberDigest(List.of());

    static MemberDigest of(List<String> members) {
        int[] sums = sums(members, (int) Math.sqrt(members.size()));
        return new MemberDigest(Arrays.stream(sums).boxed().toList());
    }

    /** Returns the members whose buckets equal those of this digest, in order. The digest's map has each of them. */
    List<String> shared(List<String> members) {
        if (sums.isEmpty()) {
            return List.of();
        }
        int[] ours = sums(members, sums.size());
        return members.stream()
                .filter(member -> {
                    int bucket = bucket(hash(member), ours.length);
                    return ours[bucket] == sums.get(bucket);
                })
                .toList();
    }

    private static int[] sums(List<String> members, int buckets) {
        int[] sums = new int[buckets];
        for (String member : members) {
            long hash = hash(member);
            sums[bucket(hash, buckets)] += (int) hash;
        }
        return sums;
    }

    private static int bucket(long hash, int buckets) {
        return (int) ((hash >>> Integer.SIZE) % buckets);
    }

    private static long hash(String member) {
        return Prng.mix(Fnv.text(Fnv.START, member));
    }
}
