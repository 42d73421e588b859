package dev.hearsay.cache;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateType;
import dev.hearsay.cache.CollectorView.Confirmation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Keeps the staleness bound: within it, either every peer has confirmed its invalidations or the caches were cleared.
 * Readers check the deadline themselves, so the bound holds when timers and listeners are late. Thread-safe.
 */
final class Freshness {
    /** After this time, a silent instance no longer causes a bypass. The periodic clear keeps the bound. */
    private static final long BYPASS_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** What holds until the deadline, if no heartbeat arrives. */
    record Verdict(long deadline, boolean bypass, List<String> silent) {}

    private final Group group;
    private final String self;
    private final LocalCaches caches;
    private final BooleanSupplier retired;
    private final Map<String, Peer> peers = new TreeMap<>();
    private final Newcomers newcomers;
    private final Wills wills;
    private final Startup startup;
    private final Set<String> checking = ConcurrentHashMap.newKeySet();
    private long clearedNanos;

    /** Whether all heartbeats have been read since this member caught up with the pool. */
    private boolean caughtUp;

    /** How many instances list this one as failed, according to the collectors, and when they last answered. */
    private int accusers;

    private long accusedNanos;

    private volatile Verdict verdict;

    Freshness(Group group, LocalCaches caches, BooleanSupplier retired) {
        this.group = group;
        this.self = group.cluster().self().name();
        this.caches = caches;
        this.retired = retired;
        this.newcomers = new Newcomers(group);
        this.wills = new Wills(group, caches);
        this.startup = new Startup(group, caches);
        this.clearedNanos = group.ticker().read();
        this.verdict = new Verdict(clearedNanos, false, List.of());
    }

    /** Clears the caches if the bound requires it, and returns whether they may be used. */
    boolean check() {
        if (startup.isOverdue()) {
            checkStartup();
        }
        return !current().bypass();
    }

    private synchronized void checkStartup() {
        refreshAll();
        startup.clearIfOverdue();
    }

    /** Returns whether this instance knows the others, which it does once its member is ready. */
    synchronized boolean isCaughtUp() {
        if (!caughtUp) {
            refreshAll();
        }
        return caughtUp;
    }

    /** Returns the peers that are waited for, and have such a status in the member list. */
    synchronized List<String> awaited(Predicate<ClusterMember.Status> wanted) {
        return peers.entrySet().stream()
                .filter(each -> each.getValue().awaited() && wanted.test(status(each.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the live peers that take part in the group. */
    synchronized Set<String> live() {
        Set<String> live = new LinkedHashSet<>();
        peers.forEach((name, peer) -> {
            if (peer.awaited() && status(name).live()) {
                live.add(name);
            }
        });
        return live;
    }

    /** Returns whether the member has closed its caches, has left, or was given up. */
    synchronized boolean hasStopped(String member) {
        refresh(member);
        Peer peer = peers.get(member);
        return peer == null || !peer.awaited();
    }

    /** Applies all of a member's invalidations up to the end of the batch. Those up to {@code confirmed} came in earlier batches. */
    synchronized void apply(String member, Batch batch, long confirmed) {
        refresh(member);
        Peer peer = peers.get(member);
        long applied = Math.max(
                confirmed, peer == null ? 0 : peer.applied(batch.start().session()));
        if (applied < batch.start().sequence()) {
            caches.clear(ClearCause.MISSED_KEYS, member);
        }
        batch.between(applied, batch.end()).forEach(caches::apply);
    }

    /** Returns the peers that can collect reports. */
    synchronized List<String> collectors() {
        return peers.entrySet().stream()
                .filter(each -> each.getValue().awaited()
                        && each.getValue().mode() != Mode.NO_COLLECTORS
                        && status(each.getKey()).live())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns how many peers take part in one of these modes. */
    synchronized int count(Mode... modes) {
        long now = group.ticker().read();
        int count = 0;
        for (Peer peer : peers.values()) {
            for (Mode mode : modes) {
                count += peer.isIn(mode, now) ? 1 : 0;
            }
        }
        return count;
    }

    /** Takes a collector's answer. See {@link Summary} for the last two parameters. */
    synchronized void confirm(List<Confirmation> confirmations, int accusing, Set<Integer> failed) {
        long now = group.ticker().read();
        for (Confirmation each : confirmations) {
            Peer peer = peers.get(each.member());
            if (peer != null) {
                peer.confirm(each, now);
            }
        }
        accusers = accusing;
        accusedNanos = now;
        if (!failed.isEmpty()) {
            awaitAbsentees(name -> failed.contains(name.hashCode()), now);
        }
        judge();
    }

    /** Begins the wait for the members that failed before this instance could meet them, and that belong to the group. */
    private void awaitAbsentees(Predicate<String> inGroup, long now) {
        if (!caughtUp) {
            return;
        }
        Stream.concat(
                        group.unlisted().stream(),
                        group.cluster().members().stream()
                                .filter(member -> member.status() == ClusterMember.Status.FAILED)
                                .map(ClusterMember::name))
                .filter(inGroup)
                .forEach(name -> {
                    Peer peer = peers.computeIfAbsent(name, same -> new Peer(group, name, null, caches, now));
                    if (peer.isUnmet()) {
                        peer.awaitSince(now - group.unlistedSilenceNanos(name));
                    }
                });
    }

    /** The member's process was found dead by a check that began at that time. */
    private synchronized void onGone(String member, long checkedNanos) {
        Peer peer = peers.get(member);
        long now = group.ticker().read();
        if (peer != null && !status(member).live() && peer.silentNanos(now) >= now - checkedNanos) {
            peer.onGone(ClearCause.FAILURE, now);
            judge();
        }
    }

    /** Asks whether the processes of these members are dead, so that they need not be waited for. */
    void checkGone(List<String> members) {
        long now = group.ticker().read();
        for (String member : members) {
            if (checking.add(member)) {
                var _ = group.cluster().pool().isGone(member).whenComplete((gone, failure) -> {
                    checking.remove(member);
                    if (failure == null && gone) {
                        onGone(member, now);
                    }
                });
            }
        }
    }

    Verdict current() {
        Verdict known = verdict;
        return expired(known) ? renew() : known;
    }

    private boolean expired(Verdict known) {
        return group.ticker().read() - known.deadline() >= 0;
    }

    private synchronized Verdict renew() {
        if (expired(verdict)) {
            refreshAll();
        }
        return verdict;
    }

    /** Reads all heartbeats, also those that the watcher has missed, and those of members that this node never listed. */
    synchronized void refreshAll() {
        boolean arrived = group.hasArrived();
        Set<String> names = new LinkedHashSet<>(peers.keySet());
        group.cluster().members().forEach(member -> names.add(member.name()));
        names.addAll(group.snapshot().names(StateType.FACT));
        names.forEach(this::read);
        wills.review(names, peers);
        caughtUp = arrived;
        awaitAbsentees(peers::containsKey, group.ticker().read());
        String crashed = newcomers.crashedUnheard(peers, group.ticker().read());
        if (crashed != null) {
            caches.clear(ClearCause.FAILURE, crashed);
        }
        startup.review(arrived, peers.values());
        judge();
    }

    /** Notes a live member at once. The next interval could miss a short life, or begin the wait for it too late. */
    synchronized void onLive(ClusterMember member) {
        newcomers.onLive(member, peers.get(member.name()), group.ticker().read());
        refresh(member.name());
        Peer peer = peers.get(member.name());
        if (peer != null) {
            peer.onEvent(member);
        }
    }

    /** Takes a change of a heartbeat, a page or a will. */
    synchronized void onChange(StateChange change) {
        refresh(change.collection());
        wills.onChange(change, peers.get(change.collection()));
    }

    synchronized void refresh(String member) {
        Peer peer = peers.get(member);
        boolean resumes = peer != null && !peer.awaited();
        read(member);
        // A verdict walks all peers. Other news can only postpone the deadline, and waits for the next interval.
        if (resumes || verdict.bypass() || verdict.silent().contains(member)) {
            judge();
        }
    }

    private void read(String member) {
        if (member.equals(self)) {
            return;
        }
        byte[] fact = group.fact(member, group.factKey());
        long now = group.ticker().read();
        ClusterMember listed = group.cluster().member(member).orElse(null);
        Peer peer = fact == null
                ? peers.get(member)
                : peers.computeIfAbsent(member, name -> new Peer(group, name, listed, caches, now));
        if (peer == null) {
            return;
        }
        // An unreadable heartbeat counts as silence.
        Heartbeat heartbeat = fact == null ? null : peer.decodeIfChanged(fact);
        if (heartbeat != null) {
            peer.receive(heartbeat, listed, now);
        }
        peer.review(listed, fact != null, now);
        // The store and the first fetch bring old heartbeats, which are no sign of life.
        if (!caughtUp && listed == null) {
            peer.giveUp(ClearCause.FAILURE);
        }
        // An expired heartbeat reappears when the clock is set back, and must not look new then.
        boolean gone = listed == null || listed.status() == ClusterMember.Status.LEFT;
        if (fact == null && gone && peer.isObsolete(now)) {
            peers.remove(member);
        }
    }

    private ClusterMember.Status status(String member) {
        return group.cluster().member(member).map(ClusterMember::status).orElse(ClusterMember.Status.FAILED);
    }

    /**
     * Decides whether the caches may be used, and until when that holds. They are bypassed if this instance is in touch with fewer
     * than half of the group, not counting the long silent. While any is silent, they are cleared once in each staleness bound.
     */
    private void judge() {
        long now = group.ticker().read();
        if (retired.getAsBoolean()) {
            // This instance reads no cache any more. It has also stopped reporting, so everybody would look silent.
            caches.close();
            verdict = new Verdict(now + group.stalenessNanos(), true, List.of());
            return;
        }
        long oldest = 0;
        int connected = 1;
        int cutOff = 0;
        int newlySilent = 0;
        List<String> silent = new ArrayList<>();
        for (Map.Entry<String, Peer> each : peers.entrySet()) {
            oldest = Math.max(oldest, each.getValue().inTransitNanos(now));
            if (!each.getValue().awaited()) {
                continue;
            }
            long age = now - each.getValue().confirmedNanos();
            if (age < group.stalenessNanos()) {
                // After a partition, this node can fetch heartbeats long before the others gossip to it again.
                if (each.getValue().considersFailed(self)) {
                    cutOff++;
                } else {
                    connected++;
                }
                oldest = Math.max(oldest, age);
            } else {
                silent.add(each.getKey());
                newlySilent += age < BYPASS_NANOS ? 1 : 0;
            }
        }
        int accusing = now - accusedNanos < group.stalenessNanos()
                ? Math.min(Math.max(0, accusers - cutOff), connected - 1)
                : 0;
        boolean bypass = connected - accusing < cutOff + accusing + newlySilent;
        if (!silent.isEmpty()) {
            if (now - clearedNanos >= group.stalenessNanos() || (bypass && !verdict.bypass())) {
                caches.clear(ClearCause.SILENCE, silent.get(0));
                clearedNanos = now;
            }
            oldest = Math.max(oldest, now - clearedNanos);
        }
        verdict = new Verdict(now - oldest + group.stalenessNanos(), bypass, List.copyOf(silent));
    }
}
