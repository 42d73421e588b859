package dev.hearsay.node.partition;

import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.core.Address;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The failed peers that may only be paused, and may still hold partitions. Runs on the loop.
 *
 * <p>A verdict takes a member out of the map at once, as in every release. The handover alone waits: a collection of
 * 5 s must not cost the state. The wait ends when the member is back, when the failover delay is over, or when its
 * machine refuses a connection, which shows that the process is gone.
 */
final class Silences {
    private static final Logger log = LoggerFactory.getLogger(Silences.class);

    /** A paused process may be killed later, so its machine is asked again. */
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** About this many members try to reconnect each time, however large the pool is. */
    private static final int RECONNECTORS = 3;

    private enum Stage {
        AWAITED,
        EXPIRED,
        GONE
    }

    private static final class Silence {
        final PartitionMap lastMap;
        Stage stage = Stage.AWAITED;
        long deadline;

        Silence(PartitionMap lastMap) {
            this.lastMap = lastMap;
        }
    }

    private final Host host;
    private final HandoverSettings settings;
    private final Runnable onEnd;
    private final Prng random;
    private long nextReconnect;
    private List<Address> lastSuspected = List.of();
    private @Nullable Runnable cancelWatch;

    /** Only members that the list shows as failed. */
    private final Map<String, Silence> silences = new TreeMap<>();

    Silences(Host host, HandoverSettings settings, Runnable onEnd) {
        this.host = host;
        this.settings = settings;
        this.onEnd = onEnd;
        this.random = new Prng(Prng.mix(host.name().hashCode()));
        this.nextReconnect = host.loop().nanoTime();
    }

    /** Begins to wait for a failed member, or begins again because it has shown a sign of life. */
    void begin(String member, PartitionMap lastMap) {
        if (settings.failoverDelay().isZero()) {
            return;
        }
        Silence before = silences.get(member);
        Silence silence = before != null && before.stage == Stage.AWAITED ? before : new Silence(lastMap);
        silence.deadline = host.loop().nanoTime() + settings.failoverDelay().toNanos();
        if (silences.put(member, silence) != silence) {
            check(member, silence);
        }
    }

    private void check(String member, Silence silence) {
        if (!awaits(member, silence)) {
            return;
        }
        long left = silence.deadline - host.loop().nanoTime();
        if (left > 0) {
            host.context().links().checkGone(member, () -> end(member, silence, Stage.GONE));
            reconnect(member);
            host.loop().schedule(() -> check(member, silence), Math.min(left, CHECK_NANOS));
        } else {
            log.info(
                    "{}: {} has been silent for the failoverDelay of {} ms. Its partitions of '{}' start without state",
                    host.name(),
                    member,
                    settings.failoverDelay().toMillis(),
                    settings.name());
            end(member, silence, Stage.EXPIRED);
        }
    }

    /** After a short split, both sides could take half a minute to try each other again, and the delay would run out. */
    private void reconnect(String name) {
        Member member = host.loop().member(name);
        long now = host.loop().nanoTime();
        if (member != null && now - nextReconnect >= 0 && drawReconnector()) {
            nextReconnect = now + CHECK_NANOS / 2;
            host.loop().join(member.address(), true, outcome -> {});
        }
    }

    private boolean drawReconnector() {
        return random.below(Math.max(1, host.loop().snapshot().live())) < RECONNECTORS;
    }

    /**
     * Reconnects to members that stay suspect. This node may be the one that is cut off, and only the members that run the
     * handover look for it. Any other member can tell it of its verdict in time.
     */
    private void watchSuspects(long delayNanos) {
        cancelWatch = suspects().isEmpty() ? null : host.loop().schedule(this::reconnectToSuspects, delayNanos);
    }

    private void reconnectToSuspects() {
        // One that has refuted since the last try may still list this node as failed.
        List<Address> suspected = suspects().stream().map(Member::address).toList();
        Stream.concat(suspected.stream(), lastSuspected.stream())
                .distinct()
                .filter(address -> drawReconnector())
                .forEach(address -> host.loop().join(address, true, outcome -> {}));
        lastSuspected = suspected;
        watchSuspects(CHECK_NANOS);
    }

    private List<Member> suspects() {
        return host.loop().snapshot().members().stream()
                .filter(member -> member.state() == MemberState.SUSPECT)
                .toList();
    }

    private boolean awaits(String member, Silence silence) {
        return silence.equals(silences.get(member)) && silence.stage == Stage.AWAITED && host.failed(member);
    }

    private void end(String member, Silence silence, Stage stage) {
        if (awaits(member, silence)) {
            silence.stage = stage;
            onEnd.run();
        }
    }

    /** Forgets those that are back, have left or are unknown. Returns whether one of them was awaited. */
    boolean follow() {
        if (cancelWatch == null && !settings.failoverDelay().isZero()) {
            watchSuspects(2 * CHECK_NANOS);
        }
        int before = awaited().size();
        silences.keySet().removeIf(member -> !host.failed(member));
        return awaited().size() != before;
    }

    void clear() {
        silences.clear();
        if (cancelWatch != null) {
            cancelWatch.run();
        }
    }

    List<String> awaited() {
        return silences.entrySet().stream()
                .filter(entry -> entry.getValue().stage == Stage.AWAITED)
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns whether an awaited member was the partition's owner when it failed. */
    boolean owned(int partition) {
        return silences.entrySet().stream()
                .anyMatch(entry -> entry.getValue().stage == Stage.AWAITED
                        && entry.getValue().lastMap.owns(entry.getKey(), partition));
    }

    /** Returns whether this node saw the member fail, and so needs nobody's word on how long to wait. */
    boolean witnessed(String member) {
        return settings.failoverDelay().isZero() || silences.containsKey(member);
    }

    /** Returns whether this node does not wait for the member, even if another still sees it running. */
    boolean gone(String member) {
        Silence silence = silences.get(member);
        return settings.failoverDelay().isZero() || (silence != null && silence.stage == Stage.GONE);
    }
}
