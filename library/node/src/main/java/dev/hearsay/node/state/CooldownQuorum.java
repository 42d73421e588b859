package dev.hearsay.node.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Decides whom one read or write of a cooldown asks, and when enough have confirmed it. It does no I/O.
 *
 * <p>Any two majorities of the voters share a member, so a read meets every completed write. Without voters, the first
 * live members stand in. That list changes as members come and go, so all on it must confirm.
 */
final class CooldownQuorum {
    private static final int STAND_INS = 3;

    /** Where a member stands. One that was never asked has no state. */
    enum Standing {
        ASKED("does not answer"),
        CONFIRMED("has answered"),
        /** Asked again at the next retry, like the next. */
        UNREACHABLE("cannot be reached"),
        NOT_YET("has not received the state yet"),
        REFUSED("or this member has a full state or a failing store");

        private final String text;

        Standing(String text) {
            this.text = text;
        }
    }

    private final List<String> voters;
    private final Map<String, Standing> standings = new HashMap<>();
    private List<String> live = List.of();

    /** @param voters those that share state, live or not */
    CooldownQuorum(List<String> voters) {
        this.voters = voters;
    }

    /**
     * Returns the members to ask, and counts them as asked.
     *
     * @param members the live members that share state, in the order in which they stand in
     * @param retry whether to include those that could not answer before
     */
    List<String> toAsk(List<String> members, boolean retry) {
        live = members;
        if (retry) {
            members.forEach(member -> {
                standings.remove(member, Standing.UNREACHABLE);
                standings.remove(member, Standing.NOT_YET);
            });
        }
        List<String> due = sources().stream()
                .filter(member -> live.contains(member) && !standings.containsKey(member))
                .toList();
        due.forEach(member -> standings.put(member, Standing.ASKED));
        return due;
    }

    void onAnswer(String member, Standing standing) {
        standings.put(member, standing);
    }

    boolean isReached() {
        return sources().stream()
                        .filter(member -> is(member, Standing.CONFIRMED))
                        .count()
                >= needed();
    }

    /** Returns whether too few members are left that could confirm. */
    boolean isLost() {
        return (voters.isEmpty() ? live : voters)
                        .stream()
                                .filter(member -> is(member, Standing.CONFIRMED)
                                        || (live.contains(member) && !is(member, Standing.REFUSED)))
                                .count()
                < needed();
    }

    /** Says what is missing. */
    String problem() {
        List<String> asked =
                sources().isEmpty() ? live.stream().limit(STAND_INS).toList() : sources();
        return asked.isEmpty()
                ? "no member is live"
                : asked.stream()
                        .filter(member -> !is(member, Standing.CONFIRMED))
                        .map(member -> member + " "
                                + (live.contains(member)
                                        ? standings.getOrDefault(member, Standing.ASKED).text
                                        : "is not live"))
                        .collect(Collectors.joining(
                                ", ", "it needs the state of " + needed() + " of " + asked + " (", ")"));
    }

    private List<String> sources() {
        return !voters.isEmpty()
                ? voters
                : live.stream()
                        .filter(member -> !is(member, Standing.REFUSED) && !is(member, Standing.NOT_YET))
                        .limit(STAND_INS)
                        .toList();
    }

    private int needed() {
        return voters.isEmpty() ? Math.max(1, sources().size()) : voters.size() / 2 + 1;
    }

    private boolean is(String member, Standing standing) {
        return standings.get(member) == standing;
    }
}
