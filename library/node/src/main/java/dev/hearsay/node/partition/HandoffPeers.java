package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.core.Address;
import dev.hearsay.node.feature.Serving;
import dev.hearsay.node.partition.Inventory.Holder;
import dev.hearsay.node.presence.Presence;
import dev.hearsay.node.runtime.Endpoints;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The other members that may hold partitions. A peer's state adds to its {@link Presence} whether the peer runs this
 * handoff, and how long this member still waits for the peer.
 *
 * <pre>
 *   from                     to            when
 *   no peer                  UNCONFIRMED   it is in the map, it hands over, or a peer names it
 *   no peer, any running     PRESENT       it asks or answers
 *   any running              ABSENT        it is in the map, and answers that it runs no handoff
 *   UNCONFIRMED, ABSENT      no peer       it is not in the map, and answers that it runs no handoff
 *   UNCONFIRMED, PRESENT     SILENT        it is declared failed. GONE instead if there is no failover delay
 *   SILENT                   EXPIRED       the failover delay is over
 *   SILENT, EXPIRED          GONE          presence says that it has ended
 *   any failed               SILENT        it asks, through a third member
 *   any failed               UNCONFIRMED   it is listed as running again
 *   any                      no peer       it has left, restarts or is forgotten; it fails while ABSENT
 * </pre>
 *
 * A verdict takes a member out of the map at once. The handoff alone waits: a collection of 5 s must not cost the state.
 */
final class HandoffPeers {
    enum State {
        UNCONFIRMED,
        PRESENT,
        ABSENT,
        SILENT,
        EXPIRED,
        GONE;

        boolean isRunning() {
            return this == UNCONFIRMED || this == PRESENT || this == ABSENT;
        }
    }

    private record Peer(State state, long since) {
        Peer(State state) {
            this(state, 0);
        }
    }

    private final String self;
    private final HandoffSettings settings;
    private final String closedTag;
    private final Map<String, Peer> peers = new TreeMap<>();
    private final Map<String, ClusterMember> members = new LinkedHashMap<>();
    private final UnseenHolders unseen = new UnseenHolders();
    private final Outages outages;
    private PartitionMap map;

    /** Whether no member answers. This member has then probed, and suspects, only a few of them. */
    private boolean alone;

    /** Of the map; null until a question needs it. */
    private @Nullable MemberDigest digest;

    HandoffPeers(String self, HandoffSettings settings, PartitionMap map, long now) {
        this.self = self;
        this.outages = new Outages(settings.failoverDelay().toNanos(), now);
        this.settings = settings;
        this.closedTag = NodePartitions.closedTag(settings.name());
        this.map = map;
    }

    boolean isRunning(String name) {
        return presence(name).answers();
    }

    /** Returns whether one of these members answers, and is unresponsive or not running in this view. */
    boolean lacksAnyOf(List<ClusterMember> listed) {
        return listed.stream()
                .filter(member -> Presence.of(member).answers() && member.status() != ClusterMember.Status.SUSPECT)
                .map(ClusterMember::name)
                .anyMatch(name -> !isRunning(name) || outages.unresponsive().contains(name));
    }

    /** Returns whether this member has been out of touch with most of its peers for longer than the failover delay. */
    boolean isCutOff(long now) {
        List<String> missed = outages.unresponsive().stream()
                .filter(name -> peers.containsKey(name) && !is(name, State.EXPIRED) && !is(name, State.GONE))
                .toList();
        return missed.stream().anyMatch(name -> outages.mayHaveFailedOver(name, now))
                && (alone || 2 * missed.size() > running().size() + silent().size());
    }

    void onAlone(boolean isAlone) {
        alone = isAlone;
    }

    void onReacquired(long now) {
        outages.onReacquired(now);
    }

    private boolean isFailed(String name) {
        return members.containsKey(name) && presence(name) == Presence.SILENT;
    }

    private Presence presence(String name) {
        ClusterMember member = members.get(name);
        return member == null ? Presence.SILENT : Presence.of(member);
    }

    /** Returns whether a member that another node sees running is unknown or gone here. Gossip settles that soon. */
    boolean awaitsNewsOf(String name) {
        return !isRunning(name) && !isFailed(name);
    }

    boolean is(String name, State state) {
        return peers.containsKey(name) && peers.get(name).state == state;
    }

    private List<String> select(Predicate<Peer> test) {
        return peers.entrySet().stream()
                .filter(each -> test.test(each.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    List<String> in(State state) {
        return select(peer -> peer.state == state);
    }

    List<String> silent() {
        return in(State.SILENT);
    }

    /** Returns the peers that have been absent or silent since that time or longer. */
    List<String> inSince(State state, long time) {
        return select(peer -> peer.state == state && peer.since - time <= 0);
    }

    /** Returns the failed peers whose process is not known to have ended. */
    List<String> mayBeHung() {
        return select(peer -> peer.state == State.SILENT || peer.state == State.EXPIRED);
    }

    boolean hasPeers() {
        return !peers.isEmpty();
    }

    List<String> running() {
        return select(peer -> peer.state.isRunning());
    }

    /** Returns the other members that are listed as alive, whether or not they are peers. */
    List<String> possibleRelays() {
        return members.values().stream()
                .filter(member -> member.status() == ClusterMember.Status.ALIVE)
                .map(ClusterMember::name)
                .filter(name -> !name.equals(self))
                .toList();
    }

    boolean inMap(String name) {
        return Collections.binarySearch(map.members(), name) >= 0;
    }

    MemberDigest digest() {
        if (digest == null) {
            digest = MemberDigest.of(map.members());
        }
        return digest;
    }

    /** Returns the running peers, except those that the asker's map is known to have. */
    List<String> missingFrom(Inventory asked) {
        List<String> shared = asked.version() == map.version()
                ? map.members()
                : asked.digest().shared(map.members());
        return running().stream()
                .filter(peer -> Collections.binarySearch(shared, peer) < 0)
                .toList();
    }

    // ---- transitions

    void follow(PartitionMap next, List<ClusterMember> listed, long now) {
        members.clear();
        listed.forEach(member -> members.put(member.name(), member));
        outages.follow(listed, now);
        peers.keySet().stream().filter(this::awaitsNewsOf).forEach(name -> outages.onPeerEnded(name, now));
        peers.keySet().removeIf(name -> awaitsNewsOf(name) || (isFailed(name) && is(name, State.ABSENT)));
        peers.replaceAll((name, peer) -> {
            if (peer.state.isRunning() == isRunning(name)) {
                return peer;
            }
            return isRunning(name) ? new Peer(State.UNCONFIRMED) : silent(now);
        });
        map = next;
        digest = null;
        map.members().forEach(this::add);
        listed.stream()
                .filter(member -> handsOver(member) || standsBack(member))
                .forEach(member -> add(member.name()));
        unseen.names().forEach(this::add);
        unseen.inherit(this::inMap);
    }

    private Peer silent(long now) {
        return settings.failoverDelay().isZero() ? new Peer(State.GONE) : new Peer(State.SILENT, now);
    }

    void add(String name) {
        if (!name.equals(self) && isRunning(name)) {
            peers.putIfAbsent(name, new Peer(State.UNCONFIRMED));
        }
    }

    /** A member has asked this node, and may acquire partitions next. */
    void onAsked(String name, long now) {
        peers.put(name, isFailed(name) ? silent(now) : new Peer(State.PRESENT));
    }

    void onAnswer(String name) {
        if (isRunning(name)) {
            peers.put(name, new Peer(State.PRESENT));
        }
    }

    /** The member holds nothing, and will ask this node before it acquires anything. */
    void onNoHandler(String name, long now) {
        if (!inMap(name) && (is(name, State.UNCONFIRMED) || is(name, State.ABSENT))) {
            peers.remove(name);
        } else if (inMap(name) && isRunning(name) && !is(name, State.ABSENT)) {
            peers.put(name, new Peer(State.ABSENT, now));
        }
    }

    void endSilence(String name, State next) {
        peers.put(name, new Peer(next, requireNonNull(peers.get(name)).since));
    }

    void onGone(String name, long now) {
        endSilence(name, State.GONE);
        outages.onPeerEnded(name, now);
    }

    void onPause(long nanos, long now) {
        outages.onPause(nanos, now);
    }

    /** Notes the possible holders that a peer's question or answer names. */
    void onReport(String reporter, Inventory report, long now) {
        long delay = settings.failoverDelay().toNanos();
        report.peers().forEach(name -> unseen.add(reporter, new Holder(name, null, now + delay)));
        report.silent().forEach(name -> unseen.add(reporter, new Holder(name, null, now + delay)));
        for (Holder holder : report.holders()) {
            long until = now + Math.min(holder.until() - now, delay);
            unseen.add(reporter, new Holder(holder.name(), holder.address(), until));
            add(holder.name());
        }
        unseen.prune(this::isUnseen, now);
        unseen.inherit(this::inMap);
    }

    /** An answer is complete, so it replaces the peer's earlier reports. */
    void retractReports(String reporter) {
        unseen.retract(reporter);
    }

    // ---- conclusions

    /** A peer that saw the member fail or leave knows best how long to wait. */
    private boolean isUnseen(String name) {
        return !peers.containsKey(name) && (isFailed(name) || !members.containsKey(name));
    }

    /** Returns the possible holders that only peers have seen, and whose failover delay is not over. */
    List<String> unseenHolders(long now) {
        unseen.prune(this::isUnseen, now);
        return unseen.names();
    }

    List<Address> unseenAddresses(long now) {
        unseen.prune(this::isUnseen, now);
        return unseen.addresses();
    }

    /** Returns the possible holders that do not answer. Peers that stay make their own reports, so that none circles. */
    List<Holder> unresponsive(long now) {
        unseen.prune(this::isUnseen, now);
        List<Holder> holders = new ArrayList<>(unseen.inherited());
        peers.forEach((name, peer) -> {
            ClusterMember member = requireNonNull(members.get(name));
            if (peer.state == State.SILENT) {
                holders.add(holder(member, peer.since));
            } else if (peer.state != State.ABSENT && member.status() == ClusterMember.Status.SUSPECT) {
                holders.add(holder(member, now));
            }
        });
        return holders;
    }

    /** Returns the members that may hold partitions when this member stops. */
    List<Holder> successors(long now) {
        List<Holder> holders = unresponsive(now);
        in(State.PRESENT).stream()
                .filter(this::inMap)
                .forEach(name -> holders.add(holder(requireNonNull(members.get(name)), now)));
        return holders;
    }

    private Holder holder(ClusterMember member, long since) {
        return new Holder(
                member.name(),
                Endpoints.toAddress(member.address()),
                since + settings.failoverDelay().toNanos());
    }

    /** Returns whether the last peers may have handed over to members that this member has yet to meet. */
    boolean mayHaveMissedSuccessor(long now) {
        return outages.mayHaveMissedSuccessor(now) && in(State.PRESENT).isEmpty();
    }

    /** Returns when the first failover delay ends, or the given time if that is sooner. */
    long nextExpiry(long latest) {
        return latest
                + peers.values().stream()
                        .filter(peer -> peer.state == State.SILENT)
                        .mapToLong(peer -> peer.since + settings.failoverDelay().toNanos() - latest)
                        .reduce(0, Math::min);
    }

    /** Returns the members that a peer sees running, and that this member cannot ask. */
    List<String> outOfReach(Inventory answer) {
        if (settings.failoverDelay().isZero()) {
            return List.of();
        }
        return answer.peers().stream()
                .filter(name -> isFailed(name) && !is(name, State.GONE))
                .toList();
    }

    /** Returns whether a peer may yet enter the empty map: it is silent or starting, its service is not listed yet, or its leave is stale news. */
    boolean mayGetHeir(long now) {
        return !(settings.withoutData() ? in(State.SILENT) : mayBeHung()).isEmpty()
                || !unseenHolders(now).isEmpty()
                || mayHaveMissedSuccessor(now)
                || (!settings.withoutData() && members.values().stream().anyMatch(this::isStarting))
                || running().stream()
                        .map(members::get)
                        .anyMatch(member -> !handsOver(member)
                                && (settings.amongService() || member.status() == ClusterMember.Status.LEAVING));
    }

    private boolean isStarting(ClusterMember member) {
        return !member.name().equals(self)
                && isRunning(member.name())
                && HoldsTag.state(member).isStarting();
    }

    /** Such a member may have left the map, and still hold entities. */
    private boolean standsBack(ClusterMember member) {
        return new Subject(settings.name()).isEntities() && HoldsTag.state(member) != Serving.State.READY;
    }

    private boolean handsOver(ClusterMember member) {
        return member.tags().containsKey(Partitions.LEAVING_TAG)
                || member.tags().containsKey(closedTag);
    }
}
