package dev.hearsay.net;

import dev.hearsay.api.JoinResult;
import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.core.Node;
import dev.hearsay.net.snapshot.SnapshotContent;
import dev.hearsay.net.snapshot.SnapshotFile;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.feature.Remembered;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.presence.SilentMembers;
import dev.hearsay.node.runtime.ConditionKind;
import io.netty.channel.EventLoop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Connects a node with its snapshot file: restores the clocks, rejoins the members in it, and records changes. Without
 * a file it does nothing. On the loop, unless said otherwise.
 *
 * <p>The file gets no line for the node itself, which would look like another member after a change of name and address.
 * A member that the file names, and that the node does not meet, expires like a failed one: after
 * {@code reapFailedAfter}, or by a forced leave. But the file keeps it until the node has met another member, because
 * its address may be the only way back.
 */
final class SnapshotKeeper implements Remembered {
    /** How many members are tried at once, until one answers. Serf tries one at a time. */
    static final int TRIED_AT_ONCE = 3;

    private static final Logger log = LoggerFactory.getLogger(SnapshotKeeper.class);

    private final @Nullable SnapshotFile file;
    private final SnapshotContent remembered;

    /** The members that the file named at the start, until they leave or expire. */
    private final Map<String, Optional<Address>> members = new ConcurrentSkipListMap<>();

    /** The expired members that the file still names. No event would remove them. */
    private final Map<String, Optional<Address>> expired = new ConcurrentSkipListMap<>();

    private String self = "";
    private volatile boolean namesOthers;
    private volatile @Nullable NodeLifecycle started;
    private boolean hasMetOthers;
    private long eventTime;
    private long queryTime;

    private SnapshotKeeper(@Nullable SnapshotFile file) {
        this.file = file;
        this.remembered = file == null ? SnapshotContent.NOTHING : file.remembered();
        for (SnapshotContent.Known known : remembered.alive()) {
            members.put(known.name(), Optional.of(known.address()));
        }
        members.putAll(remembered.failed());
    }

    /** Reads the file, if the settings name one, and starts its writer. Throws as {@link NetCluster#start} does. */
    static SnapshotKeeper of(NodeSettings settings, ThreadFactory threads) {
        Path path = settings.snapshotFile;
        return new SnapshotKeeper(
                path == null || settings.delegate != null
                        ? null
                        : SnapshotFile.open(path, settings.rejoinAfterLeave, threads));
    }

    /** Throws {@link IllegalArgumentException} if the node may not rejoin a member that it remembers. Any thread. */
    void checkRemembered(NodeSettings settings) {
        if (file == null) {
            return;
        }
        members.forEach((name, address) -> address.filter(any -> !name.equals(settings.name))
                .ifPresent(at -> settings.confinement.checkHost(
                        "member '" + name + "' at " + at + ", which " + settings.snapshotFile + " remembers,",
                        at.host())));
    }

    /** Restores the node's clocks, before it starts. */
    void restore(Node node) {
        if (file != null) {
            self = node.self().name();
            node.restore(remembered.clock(), remembered.eventClock(), remembered.queryClock());
            members.forEach((name, address) -> {
                // A member at the node's own address is the node, under an earlier name.
                if (name.equals(self) || address.equals(Optional.of(node.self().address()))) {
                    forget(name);
                } else {
                    address.ifPresent(at -> node.remember(name, at));
                }
            });
            namesOthers = !members.isEmpty();
        }
    }

    /** A new file says nothing, because somebody may have emptied the folder. */
    @Override
    public boolean wasAlone() {
        return !remembered.equals(SnapshotContent.NOTHING) && !namesOthers && !remembered.leftOthers();
    }

    /** Serf and releases up to 0.8 also wrote the node's own names. Only a clock or a failure proves company. */
    @Override
    public boolean expectsOthers() {
        return namesOthers && (remembered.clock() > 0 || !remembered.failed().isEmpty());
    }

    @Override
    public Map<String, Optional<Address>> members() {
        return Collections.unmodifiableMap(members);
    }

    @Override
    public boolean forget(String name) {
        if (file == null || !(members.keySet().remove(name) || expired.keySet().remove(name))) {
            return false;
        }
        file.notAlive(name);
        return true;
    }

    /**
     * Joins the remembered members in random order, the failed ones last, until one answers. Repeats that after each
     * reconnect interval while the node is alone or has not found a ready member. The node hears the events that it has
     * missed, as far as others remember them.
     */
    void rejoin(NetCluster cluster, EventLoop loop, Config config) {
        if (file == null) {
            return;
        }
        NodeLifecycle lifecycle = cluster.feature(NodeLifecycle.class);
        lifecycle.onSnapshot(this);
        started = lifecycle;
        if (namesOthers) {
            var _ = loop.schedule(() -> expire(cluster), config.reapFailedAfterNanos(), TimeUnit.NANOSECONDS);
            attempt(cluster, loop, config.reconnectIntervalNanos(), addresses(cluster), 0);
            lifecycle.when(() -> lifecycle.hasArrived() && !lifecycle.founded(), () -> adoptList(cluster));
        }
    }

    /** A running cluster knows better who is missing. Otherwise, frequent restarts would keep names from expiring. */
    private void adoptList(NetCluster cluster) {
        var absent = cluster.feature(NodePresence.class).unlistedAbsentees();
        members.keySet().stream()
                .filter(name -> cluster.member(name).isEmpty() && !absent.contains(name))
                .forEach(this::forget);
    }

    private void expire(NetCluster cluster) {
        expired.putAll(members);
        expired.keySet().removeIf(name -> cluster.member(name).isPresent());
        members.clear();
        if (hasMetOthers) {
            expired.keySet().forEach(this::forget);
        }
    }

    /** Returns the addresses of the remembered members that are not live. */
    private List<String> addresses(NetCluster cluster) {
        List<Map.Entry<String, Optional<Address>>> all = new ArrayList<>(members.entrySet());
        all.addAll(expired.entrySet());
        Collections.shuffle(all);
        return all.stream()
                .filter(each -> cluster.member(each.getKey())
                        .filter(met -> met.status().live())
                        .isEmpty())
                .sorted(Comparator.comparing(each -> remembered.failed().containsKey(each.getKey())))
                .flatMap(each -> each.getValue().stream())
                .map(Address::toString)
                .distinct()
                .toList();
    }

    private void attempt(NetCluster cluster, EventLoop loop, long intervalNanos, List<String> known, int from) {
        boolean alone = !cluster.hasCompany();
        if (!alone && !cluster.feature(NodeLifecycle.class).isSearching()) {
            return;
        }
        if (members.isEmpty() && expired.isEmpty()) {
            cluster.conditionList().clear(ConditionKind.CUT_OFF);
            return;
        }
        if (from >= known.size()) {
            if (alone && !known.isEmpty()) {
                cluster.conditionList()
                        .raise(
                                ConditionKind.CUT_OFF,
                                "could not re-join any of the " + known.size() + " members that it remembers",
                                "join a running member, or " + SilentMembers.ifStopped("force-leave it"));
            }
            if (intervalNanos > 0) {
                var _ = loop.schedule(
                        () -> attempt(cluster, loop, intervalNanos, addresses(cluster), 0),
                        intervalNanos,
                        TimeUnit.NANOSECONDS);
            }
            return;
        }
        int to = Math.min(known.size(), from + TRIED_AT_ONCE);
        List<String> tried = known.subList(from, to);
        log.info("member '{}' attempts to re-join members that it remembers: {}", cluster.nodeName(), tried);
        var _ = cluster.rejoin(tried)
                .whenComplete((result, _) -> cluster.execute(() -> {
                    List<String> others = new ArrayList<>(known);
                    if (result != null) {
                        // Some addresses may have turned out to be this node's own.
                        result.seeds().stream().filter(JoinResult.Seed::self).forEach(own -> others.remove(own.seed()));
                    }
                    int next = others.size() < known.size() ? from : to;
                    if (result != null && result.contacted() > 0) {
                        log.info(
                                "member '{}' has re-joined through {} members", cluster.nodeName(), result.contacted());
                        next = others.size();
                    }
                    attempt(cluster, loop, intervalNanos, others, next);
                }));
    }

    /** Records an event, if it concerns the file. */
    void on(Event event) {
        if (file == null) {
            return;
        }
        switch (event) {
            case Event.MemberEvent about when !about.member().name().equals(self) -> record(file, about);
            case Event.UserEvent user -> eventTime = Math.max(eventTime, user.time());
            case Event.QueryAsked asked -> queryTime = Math.max(queryTime, asked.time());
            default -> {}
        }
    }

    private void record(SnapshotFile file, Event.MemberEvent event) {
        String name = event.member().name();
        expired.remove(name);
        expired.keySet().forEach(this::forget);
        hasMetOthers = true;
        switch (event) {
            case Event.MemberJoined _, Event.MemberUpdated _ ->
                file.alive(name, event.member().address());
            case Event.MemberFailed _ -> file.failed(name, event.member().address());
            case Event.MemberLeft _, Event.MemberReaped _ -> {
                file.notAlive(name);
                members.remove(name);
            }
            default -> {}
        }
    }

    /** Records the Lamport time of intents, after a batch of events. It is at least 1 once the node has had company. */
    void clock(long memberTime) {
        if (file != null) {
            file.clocks(Math.max(memberTime - 1, hasMetOthers ? 1 : 0), eventTime, queryTime);
        }
    }

    /** Writes a clock, so that the file of a member that was ready by itself differs from a new one. */
    private void noteIfReady() {
        NodeLifecycle lifecycle = started;
        if (file != null && !namesOthers && lifecycle != null && lifecycle.hasArrived()) {
            file.clocks(1, eventTime, queryTime);
        }
    }

    /** Records that the node leaves. */
    void leave() {
        noteIfReady();
        if (file != null) {
            file.leave();
        }
    }

    /** Returns the file's figures by name; none without a file. Any thread. */
    Map<String, Long> figures() {
        Map<String, Long> figures = new LinkedHashMap<>();
        if (file != null) {
            figures.put("snapshot_write_failures", file.writeFailures());
            figures.put("snapshot_compactions", file.compactions());
            figures.put("snapshot_not_recorded", file.notRecorded());
        }
        return figures;
    }

    /** Closes the file. Completes when everything is on the disk. */
    CompletableFuture<Void> close() {
        noteIfReady();
        return file == null ? CompletableFuture.completedFuture(null) : file.close();
    }
}
