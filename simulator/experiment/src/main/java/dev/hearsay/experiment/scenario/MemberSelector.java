package dev.hearsay.experiment.scenario;

import dev.hearsay.core.Prng;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Some of the members, as a scenario names them: {@code all}, {@code n3}, {@code n10..n19}, {@code zone a}, {@code 5
 * %}, {@code random 3}, the last two also {@code of zone a}; a list of these; or {@code rest}, all members that are not
 * on the other side.
 *
 * @param text as it stands in the file
 * @param parts that together make it
 */
public record MemberSelector(String text, List<Part> parts) {
    /** Everybody. */
    public static final MemberSelector ALL = new MemberSelector("all", List.of(new All()));

    static final MemberSelector NOBODY = new MemberSelector("nobody", List.of());

    private static final Pattern NAME = Pattern.compile("n([0-9]{1,7})");
    private static final Pattern RANGE = Pattern.compile("n([0-9]{1,7})\\s*\\.\\.\\s*n([0-9]{1,7})");
    private static final Pattern SOME =
            Pattern.compile("(?:random\\s+([0-9]{1,7})|([0-9]+(?:\\.[0-9]+)?\\s*%))(?:\\s+of\\s+(.+))?");

    private static final String RULE = "must be all, rest, n3, n10..n19, zone NAME, 5 %, random 3, "
            + "the last two also with 'of zone NAME' or 'of n10..n19', or a list of these";

    /** One word of it. */
    public sealed interface Part {}

    /** Everybody. */
    record All() implements Part {}

    /** All that the other side does not have. */
    record Rest() implements Part {}

    /** From one index to another, both included. */
    record Range(int from, int to) implements Part {}

    /** All of a zone. */
    record Zone(String name) implements Part {}

    /** A share of these, chosen at random: at least one. */
    record Share(double share, Part of) implements Part {}

    /** That many of these, chosen at random. */
    record Count(int count, Part of) implements Part {}

    /** Reads the selector under that key; the fallback if the key is missing or names nobody. */
    static MemberSelector read(Section section, String key, MemberSelector fallback, Members members) {
        if (!section.has(key)) {
            return fallback;
        }
        List<String> words = section.words(key);
        List<Part> parts = new ArrayList<>();
        for (String word : words) {
            try {
                parts.add(part(word));
            } catch (IllegalArgumentException e) {
                section.problem(key, "'" + word + "': " + e.getMessage());
            }
        }
        if (parts.size() != words.size() || parts.isEmpty()) {
            return fallback;
        }
        MemberSelector who = new MemberSelector(String.join(", ", words), List.copyOf(parts));
        List<String> complaints = who.complaints(members);
        complaints.forEach(complaint -> section.problem(key, complaint));
        return complaints.isEmpty() ? who : fallback;
    }

    /** Reads a selector that is required, and cannot be {@code rest}. */
    static MemberSelector one(Section section, String key, Members members) {
        if (!section.has(key)) {
            section.problem("", "'" + key + "' is missing");
            return ALL;
        }
        MemberSelector who = read(section, key, ALL, members);
        if (who.isRest()) {
            section.problem(key, "'rest' has a meaning only beside another side");
        }
        return who;
    }

    /**
     * Reads one word.
     *
     * @throws IllegalArgumentException saying the rule
     */
    private static Part part(String word) {
        if (word.equals("all")) {
            return new All();
        }
        if (word.equals("rest")) {
            return new Rest();
        }
        if (word.startsWith("zone ")) {
            return new Zone(word.substring("zone ".length()).strip());
        }
        Matcher name = NAME.matcher(word);
        if (name.matches()) {
            int index = Integer.parseInt(name.group(1));
            return new Range(index, index);
        }
        Matcher range = RANGE.matcher(word);
        if (range.matches()) {
            int from = Integer.parseInt(range.group(1));
            int to = Integer.parseInt(range.group(2));
            if (from > to) {
                throw new IllegalArgumentException("begins after its end");
            }
            return new Range(from, to);
        }
        Matcher some = SOME.matcher(word);
        if (some.matches()) {
            Part of = some.group(3) == null ? new All() : part(some.group(3).strip());
            if (some.group(1) != null) {
                return new Count(Integer.parseInt(some.group(1)), of);
            }
            return new Share(Quantity.SHARE_OF.read(some.group(2)), of);
        }
        throw new IllegalArgumentException(RULE);
    }

    /** Returns what is wrong with it among these members; nothing if it is valid. */
    List<String> complaints(Members members) {
        List<String> complaints = new ArrayList<>();
        parts.forEach(part -> complain(part, members, complaints));
        return complaints;
    }

    private static void complain(Part part, Members members, List<String> complaints) {
        switch (part) {
            case Range range
            when range.to >= members.count() ->
                complaints.add("there is no n" + range.to + ": members are n0 to n" + (members.count() - 1));
            case Zone zone
            when members.zone(zone.name).isEmpty() ->
                complaints.add("there is no zone '" + zone.name + "' with members in it: see cluster.zones");
            case Share share -> {
                complain(share.of, members, complaints);
                if (share.share == 0) {
                    complaints.add("0 % are nobody: must be above 0 %");
                }
            }
            case Count count -> {
                complain(count.of, members, complaints);
                int among = complaints.isEmpty()
                        ? members(count.of, members, new BitSet(), new Prng(0)).cardinality()
                        : Integer.MAX_VALUE;
                if (count.count < 1 || count.count > among) {
                    complaints.add("there are no " + count.count + " among " + among + ": must be 1 to " + among);
                }
            }
            default -> {}
        }
    }

    /** Returns whether it is the rest of somebody else. */
    public boolean isRest() {
        return parts.stream().anyMatch(part -> part instanceof Rest);
    }

    /** Returns whether the seed decides who it is. */
    boolean isRandom() {
        return parts.stream().anyMatch(part -> part instanceof Share || part instanceof Count);
    }

    /**
     * Returns the indexes of the selected members.
     *
     * @param other whom {@code rest} leaves out
     * @param random decides who is chosen
     */
    public BitSet choose(Members members, BitSet other, Prng random) {
        BitSet chosen = new BitSet();
        for (Part part : parts) {
            chosen.or(members(part, members, other, random));
        }
        return chosen;
    }

    private static BitSet members(Part part, Members members, BitSet other, Prng random) {
        BitSet set = new BitSet();
        switch (part) {
            case All _ -> set.set(0, members.count());
            case Rest _ -> {
                set.set(0, members.count());
                set.andNot(other);
            }
            case Range range -> set.set(range.from, range.to + 1);
            case Zone zone -> set.or(members.zone(zone.name));
            case Share share -> {
                BitSet among = members(share.of, members, other, random);
                return some(Math.max(1, (int) Math.round(share.share * among.cardinality())), among, random);
            }
            case Count count -> {
                return some(count.count, members(count.of, members, other, random), random);
            }
        }
        return set;
    }

    /** Chooses {@code count} of them uniformly, as the start of a shuffle (Fisher and Yates). */
    private static BitSet some(int count, BitSet among, Prng random) {
        int[] indexes = among.stream().toArray();
        BitSet chosen = new BitSet();
        for (int i = 0; i < Math.min(count, indexes.length); i++) {
            int at = i + random.below(indexes.length - i);
            chosen.set(indexes[at]);
            indexes[at] = indexes[i];
        }
        return chosen;
    }

    @Override
    public String toString() {
        return text;
    }
}
