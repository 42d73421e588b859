package dev.hearsay.node.state.confirm;

import static java.util.Objects.requireNonNull;

import dev.hearsay.node.state.confirm.Quorum.Demand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Keeps the answers of one round of confirmations, and decides whom to ask next. It does no I/O.
 *
 * <p>A member is <i>late</i> once it has been silent for {@link #PATIENCE_NANOS} beyond the time of the transfer, or has answered without confirming. The
 * next member is then asked as well. If there is no next member, the late one is also asked through a member that has
 * confirmed. The link cannot do that: it must not repeat a request, so it waits seconds before it gives a connection up.
 */
public final class Tally {
    /** Also the pause before a request is repeated. It exceeds most round trips between continents. */
    static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final int MAX_NAMED = 5;

    /** The tally's surroundings. */
    interface Peers {
        /** Sends the request for a member to {@code receiver}, which is that member or forwards it. The answer comes later. */
        void ask(String member, String receiver);

        /** Returns how long a healthy member may take to answer, because of the request's size or a slow link. */
        long slownessNanos();

        boolean isLive(String member);

        /** Returns whether the member was late in a recent round, so that this round need not wait to find out. */
        boolean wasLate(String member);

        void onLate(String member);
    }

    /** The latest request over one route. */
    private static final class Route {
        int requests;
        boolean open;
        long sentAt;

        boolean isDue(long now) {
            return requests == 0 || (!open && now - sentAt >= PATIENCE_NANOS);
        }

        void send(long now) {
            requests++;
            open = true;
            sentAt = now;
        }
    }

    private static final class Attempt {
        final Route direct = new Route();
        final Route detour = new Route();
        Standing standing = Standing.ASKED;
        boolean late;
    }

    private final String self;
    private final Peers peers;
    private final Map<String, Attempt> attempts = new LinkedHashMap<>();

    /** The other members that have confirmed over a direct link. */
    private final List<String> forwarders = new ArrayList<>();

    /** The members that have confirmed although they are leaving. */
    private final List<String> leavers = new ArrayList<>();

    private int confirmations;
    private int needed;

    Tally(String self, Peers peers) {
        this.self = self;
        this.peers = peers;
    }

    public Standing standing(String member) {
        Attempt attempt = attempts.get(member);
        return attempt == null ? Standing.ASKED : attempt.standing;
    }

    /** Returns how many of these members have confirmed although they are leaving. */
    int confirmedLeavers(Set<String> members) {
        return (int) leavers.stream().filter(members::contains).count();
    }

    /** Returns whether each of these members has answered that it is leaving, or has no room. */
    boolean allRefuse(Set<String> members) {
        return attempts.size() >= members.size()
                && members.stream()
                        .map(this::standing)
                        .allMatch(each -> each == Standing.LEAVING || each == Standing.REFUSED);
    }

    /** Returns whether a member has refused the entries for lack of room, and none has them, not even a leaving one. */
    boolean foundNoRoom() {
        return confirmations == 0 && anyStands(Standing.REFUSED) && !anyStands(Standing.LEAVING);
    }

    private boolean anyStands(Standing standing) {
        return attempts.values().stream().anyMatch(each -> each.standing == standing);
    }

    /** Sends the requests that are due. Returns whether enough members have confirmed, or are expected to do so soon. */
    boolean ask(Demand demand, long now) {
        needed = demand.needed();
        int promising = 0;
        for (String member : demand.members()) {
            Attempt attempt = attempts.computeIfAbsent(member, any -> new Attempt());
            if (attempt.standing == Standing.CONFIRMED || askDirectly(member, attempt, now)) {
                promising++;
            }
            if (promising == demand.width()) {
                return true;
            }
        }
        if (promising < needed && !forwarders.isEmpty()) {
            demand.members().forEach(member -> askByDetour(member, now));
        }
        return promising >= needed;
    }

    /** Returns whether the member is expected to confirm soon. */
    private boolean askDirectly(String member, Attempt attempt, long now) {
        if (!peers.isLive(member)) {
            attempt.standing = Standing.NOT_LIVE;
            return false;
        }
        if (attempt.standing == Standing.NOT_LIVE) {
            attempt.standing = Standing.ASKED;
        }
        if (!attempt.standing.isRefusal() && attempt.direct.isDue(now)) {
            attempt.late |= peers.wasLate(member);
            attempt.standing = attempt.standing == Standing.NOT_YET ? Standing.ASKED : attempt.standing;
            attempt.direct.send(now);
            peers.ask(member, member);
        } else if (!attempt.late && now - attempt.direct.sentAt >= PATIENCE_NANOS + peers.slownessNanos()) {
            attempt.late = true;
            peers.onLate(member);
        }
        return !attempt.late;
    }

    private void askByDetour(String member, long now) {
        Attempt attempt = requireNonNull(attempts.get(member));
        boolean undecided = attempt.standing == Standing.ASKED || attempt.standing.isTemporary();
        if (attempt.late && undecided && attempt.detour.isDue(now)) {
            peers.ask(member, forwarders.get(attempt.detour.requests % forwarders.size()));
            attempt.detour.send(now);
        }
    }

    /** Records an answer. Returns false if it changes nothing but the count, which saves a large round quadratic work. */
    boolean onAnswer(String member, boolean direct, Standing standing, boolean leaving) {
        Attempt attempt = requireNonNull(attempts.get(member));
        (direct ? attempt.direct : attempt.detour).open = false;
        if (attempt.standing == Standing.CONFIRMED) {
            return false;
        }
        attempt.standing = standing;
        if (standing != Standing.CONFIRMED) {
            attempt.late = true;
            return true;
        }
        if (leaving) {
            leavers.add(member);
        }
        if (direct && !member.equals(self)) {
            forwarders.add(member);
        }
        return ++confirmations >= needed || forwarders.size() == 1;
    }

    boolean isReached(Demand demand) {
        return count(demand, standing -> standing == Standing.CONFIRMED) >= demand.needed();
    }

    /** Returns whether too few members are left that could confirm. */
    boolean isLost(Demand demand) {
        return demand.members().size() - count(demand, Standing::isRefusal) < demand.needed();
    }

    private int count(Demand demand, Predicate<Standing> wanted) {
        int count = 0;
        for (Map.Entry<String, Attempt> each : attempts.entrySet()) {
            if (wanted.test(each.getValue().standing) && demand.members().contains(each.getKey())) {
                count++;
            }
        }
        return count;
    }

    /** Names the first members that are to blame for a failure, in parentheses; empty if there are none. */
    String obstacles(Demand demand) {
        boolean lost = isLost(demand);
        StringJoiner text = new StringJoiner(", ", " (", ")").setEmptyValue("");
        demand.members().stream()
                .filter(attempts::containsKey)
                .filter(member -> lost ? standing(member).isRefusal() : standing(member) != Standing.CONFIRMED)
                .limit(MAX_NAMED)
                .forEach(member -> text.add(member + " " + standing(member).text));
        return text.toString();
    }
}
