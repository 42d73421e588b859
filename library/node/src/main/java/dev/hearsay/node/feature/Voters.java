package dev.hearsay.node.feature;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.lease.Leases;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.text.Durations;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The members that vote on leases.
 *
 * @param names in order
 * @param group whose leases they grant; empty for the default group
 * @param maxTerm the longest term that they grant, and wait out after a start
 * @param digest tells lists apart, also by group and term; 0 only for the empty one
 */
public record Voters(List<String> names, String group, Duration maxTerm, int digest) {
    /** No voters, and so no leases. */
    public static final Voters NONE = new Voters(List.of(), "", Leases.TERM, 0);

    /** More voters only add messages. */
    private static final int MAX_VOTERS = 9;

    /** A voter is of no use for this long after each start. */
    private static final Duration LONGEST_TERM = Duration.ofMinutes(5);

    private static final int MAX_NAME_BYTES = 255;

    /**
     * A list in another notation: in brackets, in quotes, or with semicolons for commas. Only the whole list is judged,
     * because a member's name may have these characters, as {@code [::1]:7946} does.
     */
    private static final String OTHER_NOTATION = "\\[([^\\]]*,.*)?]|[\\[({]?(['\"]).*\\2,?[\\])}]?|[^,]*;[^,]*";

    /**
     * Reads names in any order. One text may have several, with commas between them.
     *
     * @throws IllegalArgumentException if a name is repeated, is too long or has white space in it, if there are
     *     too many, or if the list has another notation, such as {@code ['a','b']} or {@code a;b}
     */
    public static Voters parse(Collection<String> texts) {
        TreeSet<String> names = new TreeSet<>();
        for (String text : texts) {
            for (String part : requireNonNull(text, "a voter is null").split(",", -1)) {
                String name = part.strip();
                if (name.getBytes(UTF_8).length > MAX_NAME_BYTES) {
                    throw new IllegalArgumentException("voters has a name of " + name.getBytes(UTF_8).length
                            + " bytes: a member's name has at most " + MAX_NAME_BYTES);
                }
                if (name.chars().anyMatch(Character::isWhitespace)) {
                    throw new IllegalArgumentException("voters has '" + name + "': separate the names with commas");
                }
                if (!name.isEmpty() && !names.add(name)) {
                    throw new IllegalArgumentException("voters has '" + name + "' twice: name each member once");
                }
            }
        }
        String list = String.join(",", texts).strip();
        if (!names.isEmpty() && list.matches(OTHER_NOTATION)) {
            throw new IllegalArgumentException(
                    "voters is " + list + ": write no brackets or quotes, and separate the names with commas");
        }
        if (names.size() > MAX_VOTERS) {
            throw new IllegalArgumentException(
                    "voters has " + names.size() + " names: must have at most " + MAX_VOTERS + ", usually 3 or 5");
        }
        return of(List.copyOf(names), "", Leases.TERM);
    }

    private static Voters of(List<String> names, String group, Duration maxTerm) {
        // The digest is on the wire, where it leaves out the defaults.
        String extras = group.isEmpty() && maxTerm.equals(Leases.TERM) ? "" : ",," + group + "," + maxTerm.toNanos();
        return new Voters(names, group, maxTerm, names.isEmpty() ? 0 : checksum(String.join(",", names) + extras));
    }

    private static int checksum(String text) {
        CRC32C sum = new CRC32C();
        sum.update(text.getBytes(UTF_8));
        return sum.getValue() == 0 ? 1 : (int) sum.getValue();
    }

    /** Returns these settings with other names; see {@link #parse}. */
    public Voters withNames(Collection<String> texts) {
        return of(parse(texts).names, group, maxTerm);
    }

    /**
     * Returns these voters in a group. Letter case does not count.
     *
     * @throws IllegalArgumentException if the name is malformed
     */
    public Voters withGroup(String name) {
        if (!requireNonNull(name, "group is null").matches("[\\w.-]{0,64}")) {
            throw new IllegalArgumentException("the lease group is '" + name
                    + "': must have at most 64 letters, digits, dots, dashes and underscores");
        }
        return of(names, name.toLowerCase(Locale.ROOT), maxTerm);
    }

    /**
     * Returns these voters with another longest term.
     *
     * @throws IllegalArgumentException if it is out of range
     */
    public Voters withMaxTerm(Duration term) {
        if (!allowsTerm(requireNonNull(term, "term is null"))) {
            throw new IllegalArgumentException(
                    "the maximum lease term is " + Durations.text(term) + ": must be 5s to 5m");
        }
        return of(names, group, term);
    }

    /** Returns whether that can be the maximum term. */
    public static boolean allowsTerm(Duration term) {
        return term.compareTo(Leases.TERM) >= 0 && term.compareTo(LONGEST_TERM) <= 0;
    }

    /** Returns the digest that a member announces for this group, or 0 if it has none. */
    public int digestOf(Bytes meta) {
        return group.isEmpty() ? Trailer.voters(meta) : Trailer.groupVoters(meta, checksum(group));
    }

    /** Returns how many votes a lease needs. */
    public int majority() {
        return names.size() / 2 + 1;
    }

    /** On the loop: returns whether there are voters, and no majority of them is live and names this list. */
    public boolean lackMajority(NodeLoop loop) {
        if (names.isEmpty()) {
            return false;
        }
        long live = names.stream()
                .map(loop::member)
                .filter(member -> member != null && member.claimed().live() && digestOf(member.meta()) == digest)
                .count();
        return live < majority();
    }

    /**
     * Returns a member's tags and capabilities with the digest behind them, if there are voters.
     *
     * @throws IllegalArgumentException if there is no room for it
     */
    public Bytes announce(String member, Bytes meta) {
        if (names.isEmpty()) {
            return meta;
        }
        Bytes named = group.isEmpty()
                ? Trailer.announceVoters(meta, digest)
                : Trailer.announceGroupVoters(meta, checksum(group), digest);
        return names.contains(member) ? named : Trailer.announceNonVoter(named, maxTermSeconds());
    }

    /** Returns whether a member with another list may vote, or hold a lease for longer than these voters wait. */
    public boolean needConsentOf(Bytes meta) {
        int term = Trailer.nonVoterTerm(meta);
        return term == 0 || term > maxTerm.toSeconds();
    }

    /** Rounded up. */
    private int maxTermSeconds() {
        return (int) maxTerm.minusNanos(1).toSeconds() + 1;
    }
}
