package dev.hearsay.node.runtime;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.wire.Trailer;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.zip.CRC32C;

/**
 * The members that vote on leases.
 *
 * @param names in order
 * @param digest tells lists apart; 0 only for the empty one
 */
public record Voters(List<String> names, int digest) {
    /** No voters, and so no leases. */
    public static final Voters NONE = new Voters(List.of(), 0);

    /** More voters only add messages. */
    private static final int MAX_VOTERS = 9;

    private static final int MAX_NAME_BYTES = 255;

    /**
     * Reads names in any order. One text may have several, with commas between them.
     *
     * @throws IllegalArgumentException if a name is repeated or too long, or there are too many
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
                if (!name.isEmpty() && !names.add(name)) {
                    throw new IllegalArgumentException("voters has '" + name + "' twice: name each member once");
                }
            }
        }
        if (names.size() > MAX_VOTERS) {
            throw new IllegalArgumentException(
                    "voters has " + names.size() + " names: must have at most " + MAX_VOTERS + ", usually 3 or 5");
        }
        CRC32C sum = new CRC32C();
        sum.update(String.join(",", names).getBytes(UTF_8));
        return names.isEmpty() ? NONE : new Voters(List.copyOf(names), sum.getValue() == 0 ? 1 : (int) sum.getValue());
    }

    /** Returns how many votes a lease needs. */
    public int majority() {
        return names.size() / 2 + 1;
    }

    /**
     * Returns a member's tags and capabilities with the digest behind them, if there are voters.
     *
     * @throws IllegalArgumentException if there is no room for it
     */
    public Bytes announce(Bytes meta) {
        return names.isEmpty() ? meta : Trailer.announceVoters(meta, digest);
    }
}
