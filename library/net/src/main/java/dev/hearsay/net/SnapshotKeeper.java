package dev.hearsay.net;

import dev.hearsay.api.JoinResult;
import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.core.Node;
import dev.hearsay.net.snapshot.SnapshotContent;
import dev.hearsay.net.snapshot.SnapshotFile;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.presence.Doubt;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.runtime.ConditionKind;
import io.netty.channel.EventLoop;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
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
 * A member that the file names, and that the node does not meet, is forgotten like a failed one: after
 * {@code reapFailedAfter}, or by {@link #giveUp}. But the file keeps an address to rejoin until the node has met another
 * member, because that address may be its only way back. The file also shows which failed members the node has in
 * {@link Doubt}, listed or not, until that doubt ends.
 */
public final class SnapshotKeeper {
    /** How many members are tried at once, until one answers. Serf tries one at a time. */
    static final int TRIED_AT_ONCE = 3;

    private static final Logger log = LoggerFactory.getLogger(SnapshotKeeper.class);

    private final @Nullable SnapshotFile file;
    private final SnapshotContent remembered;

    /** The members to rejoin, by name. */
    private final Map<String, Address> rejoinable = new ConcurrentSkipListMap<>();

    /** All members that the file named at the start, until they are forgotten. */
    private final Set<String> company = new ConcurrentSkipListSet<>();

    /** The unmet members that the node does not rejoin, or has waited for in vain. No event would remove them from the file. */
    private final Set<String> unmet = new ConcurrentSkipListSet<>();

    /** The members that the node lists as failed. */
    private final Set<String> failed = new ConcurrentSkipListSet<>();

    /** The unlisted members that the node has in doubt. None of them is in {@link #unmet}. */
    private final Set<String> doubted = new ConcurrentSkipListSet<>();

    /** The members in doubt, listed or not. */
    private Set<String> inDoubt = Set.of();

    private String self = "";
    private volatile boolean hasMetOthers;
    private volatile boolean needsUnmet = true;
    private long eventTime;
    private long queryTime;

    private SnapshotKeeper(@Nullable SnapshotFile file) {
        this.file = file;
        this.remembered = file == null ? SnapshotContent.NOTHING : file.remembered();
    }

    /** Reads the file, if the settings name one, and starts its writer. Throws as {@link NetCluster#start} does. */
    static SnapshotKeeper of(NodeSettings settings, ThreadFactory threads) {
        Path path = settings.snapshotFile;
        return new SnapshotKeeper(
                path == null || settings.delegate != null
                        ? null
                        : SnapshotFile.open(path, settings.rejoinAfterLeave, threads));
    }

    /** Restores the node's clocks, before it starts. */
    void restore(Node node) {
        if (file != null) {
            self = node.self().name();
            node.restore(remembered.clock(), remembered.eventClock(), remembered.queryClock());
            unmet.addAll(file.rememberedFailures());
            unmet.addAll(file.rememberedBeforeLeave().keySet());
            company.addAll(unmet);
            for (SnapshotContent.Known known : remembered.alive()) {
                node.remember(known.name(), known.address());
                company.add(known.name());
                rejoinable.put(known.name(), known.address());
                giveUpIfAt(node.self().address(), known.name(), known.address());
            }
            file.rememberedBeforeLeave().forEach((name, address) -> {
                if (address != null) {
                    giveUpIfAt(node.self().address(), name, address);
                }
            });
            giveUp(self);
        }
    }

    /** A member at the node's own address is the node, under an earlier name. */
    private void giveUpIfAt(Address own, String name, Address address) {
        if (own.equals(address)) {
            giveUp(name);
        }
    }

    /** Tells the node whether it had company, and follows its doubt, if there is a file. */
    void connect(NodeLifecycle lifecycle, NodePresence presence) {
        if (file != null) {
            lifecycle.onSnapshot(!company.isEmpty());
            presence.onDoubt(() -> onDoubt(presence.doubt()));
        }
    }

    /** Returns whether the node tries to rejoin any member. Any thread. */
    public boolean rejoins() {
        return !rejoinable.isEmpty();
    }

    /**
     * Returns the members that the node was with before this start, and has not forgotten. Any thread.
     *
     * @param seeksOthers whether the node has seeds or discovery. Without them, a node that has left is alone on purpose
     */
    public List<String> formerCompany(boolean seeksOthers) {
        if (file == null || seeksOthers) {
            return List.copyOf(company);
        }
        // Releases up to 0.8 also wrote the node's own names. Only a clock or a failure proves company.
        boolean proven = remembered.clock() > 0 || !file.rememberedFailures().isEmpty();
        return company.stream()
                .filter(name -> proven && !file.rememberedBeforeLeave().containsKey(name))
                .toList();
    }

    /** Returns whether the node had that member in {@link Doubt} before this start. Any thread. */
    public boolean wasInDoubt(String name) {
        return file != null && file.rememberedDoubts().contains(name);
    }

    /** Lets the file forget the members that had failed or were left behind, once the node has company. Any thread. */
    public void releaseUnmet() {
        needsUnmet = false;
        dropUnmet();
    }

    private synchronized void dropUnmet() {
        if (file != null && hasMetOthers && !needsUnmet) {
            unmet.forEach(file::notAlive);
            unmet.clear();
        }
    }

    /** Records who may run beyond a split. If all members on this side restart, only the file knows. */
    synchronized void onDoubt(Doubt doubt) {
        if (file == null) {
            return;
        }
        Set<String> before = inDoubt;
        inDoubt = doubt.members();
        for (String name : failed) {
            if (before.contains(name) != inDoubt.contains(name)) {
                recordFailure(file, name);
            }
        }
        for (String name : List.copyOf(doubted)) {
            if (!doubt.unlisted().containsKey(name)) {
                doubted.remove(name);
                file.notAlive(name);
            }
        }
        for (String name : doubt.unlisted().keySet()) {
            if (doubted.add(name)) {
                unmet.remove(name);
                file.inDoubt(name, rejoinable.get(name));
            }
        }
    }

    /** Forgets a member that the node knows only from the file, and returns whether there was one. Any thread. */
    public boolean giveUp(String name) {
        if (file != null && (company.contains(name) || unmet.contains(name) || doubted.contains(name))) {
            file.notAlive(name);
        }
        boolean wasTried = rejoinable.remove(name) != null;
        return company.remove(name) || wasTried;
    }

    /**
     * Joins the remembered members in random order until one answers, and repeats that after each reconnect interval
     * while the node is alone. The node hears the events that it has missed, as far as others remember them.
     */
    void rejoin(NetCluster cluster, EventLoop loop, Config config) {
        if (file != null && !company.isEmpty()) {
            Runnable forget = () -> {
                company.stream().filter(name -> cluster.member(name).isEmpty()).forEach(name -> forget(file, name));
                releaseUnmet();
                company.clear();
            };
            var unused = loop.schedule(forget, config.reapFailedAfterNanos(), TimeUnit.NANOSECONDS);
        }
        List<String> known = new ArrayList<>();
        rejoinable.values().forEach(address -> known.add(address.toString()));
        Collections.shuffle(known);
        attempt(cluster, loop, config.reconnectIntervalNanos(), known, 0);
    }

    private void forget(SnapshotFile file, String name) {
        if (rejoinable.containsKey(name)) {
            unmet.add(name);
        } else {
            file.notAlive(name);
        }
    }

    private void attempt(NetCluster cluster, EventLoop loop, long intervalNanos, List<String> known, int from) {
        if (cluster.hasCompany() || known.isEmpty()) {
            return;
        }
        if (!rejoins()) {
            cluster.conditionList().clear(ConditionKind.CUT_OFF);
            return;
        }
        if (from >= known.size()) {
            cluster.conditionList()
                    .raise(
                            ConditionKind.CUT_OFF,
                            "could not re-join any of the " + known.size() + " members that it remembers",
                            "check the network, or join a running member. If they are gone for good, force-leave them");
            if (intervalNanos > 0) {
                var unused = loop.schedule(
                        () -> attempt(cluster, loop, intervalNanos, known, 0), intervalNanos, TimeUnit.NANOSECONDS);
            }
            return;
        }
        int to = Math.min(known.size(), from + TRIED_AT_ONCE);
        List<String> tried = known.subList(from, to);
        log.info("member '{}' attempts to re-join members that it remembers: {}", cluster.nodeName(), tried);
        var unused = cluster.rejoin(tried)
                .whenComplete((result, failure) -> cluster.execute(() -> {
                    if (!joined(cluster, result)) {
                        List<String> others = new ArrayList<>(known);
                        boolean some = result != null && others.removeAll(own(result));
                        attempt(cluster, loop, intervalNanos, others, some ? from : to);
                    }
                }));
    }

    /** Returns the remembered addresses that have turned out to be this node's own. */
    private static List<String> own(JoinResult result) {
        return result.seeds().stream()
                .filter(JoinResult.Seed::self)
                .map(JoinResult.Seed::seed)
                .toList();
    }

    private static boolean joined(NetCluster cluster, @Nullable JoinResult result) {
        if (result == null || result.contacted() == 0) {
            return false;
        }
        log.info("member '{}' has re-joined through {} members", cluster.nodeName(), result.contacted());
        return true;
    }

    /** Records an event, if it concerns the file. */
    void on(Event event) {
        if (file == null) {
            return;
        }
        if (event instanceof Event.MemberEvent about && !about.member().name().equals(self)) {
            record(file, about);
        } else if (event instanceof Event.UserEvent user) {
            eventTime = Math.max(eventTime, user.time());
        } else if (event instanceof Event.QueryAsked asked) {
            queryTime = Math.max(queryTime, asked.time());
        }
    }

    private synchronized void record(SnapshotFile file, Event.MemberEvent event) {
        String name = event.member().name();
        unmet.remove(name);
        doubted.remove(name);
        hasMetOthers = true;
        dropUnmet();
        if (event instanceof Event.MemberJoined || event instanceof Event.MemberUpdated) {
            failed.remove(name);
            file.alive(name, event.member().address());
        } else if (event instanceof Event.MemberFailed) {
            failed.add(name);
            recordFailure(file, name);
        } else if (event instanceof Event.MemberLeft || event instanceof Event.MemberReaped) {
            file.notAlive(name);
            failed.remove(name);
            company.remove(name);
        }
    }

    private void recordFailure(SnapshotFile file, String name) {
        if (inDoubt.contains(name)) {
            file.inDoubt(name, null);
        } else {
            file.failed(name);
        }
    }

    /** Records the Lamport time of intents, after a batch of events. It is at least 1 once the node has had company. */
    void clock(long memberTime) {
        if (file != null) {
            file.clocks(Math.max(memberTime - 1, hasMetOthers ? 1 : 0), eventTime, queryTime);
        }
    }

    /** Records that the node leaves. */
    void leave() {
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
        return file == null ? CompletableFuture.completedFuture(null) : file.close();
    }
}
