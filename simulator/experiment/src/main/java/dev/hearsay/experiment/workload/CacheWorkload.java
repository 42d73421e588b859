package dev.hearsay.experiment.workload;

import dev.hearsay.api.Lifecycle;
import dev.hearsay.cache.ClusterCache;
import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Instances cache the rows of one database. Every instance reads a row, then one changes and invalidates it. Each process
 * also changes rows in the instants in which it starts and is told to stop. The checker looks for the old value:
 *
 * <ul>
 *   <li>at the writer, at once;
 *   <li>after {@code max-staleness}, at each reader that has been in contact with the writer;
 *   <li>after the writer has left or was killed on a sound network, at each reader that listed it;
 *   <li>at the end, at all readers, if the writer still runs.
 * </ul>
 *
 * A row that nobody changes must stay cached in a settled cluster.
 */
public final class CacheWorkload implements WorkloadType {
    /** Two instances that list each other for this long without a fault have exchanged heartbeats. */
    private static final Duration CONTACT = Duration.ofSeconds(5);

    /** Allows for the transit time of a heartbeat. */
    private static final Duration TRANSIT = Duration.ofSeconds(2);

    /** Allows for the verdict on a killed writer. */
    private static final Duration AFTER_END = Duration.ofSeconds(40);

    /** How often all instances move to a new group, so that first heartbeats meet every fault, not only restarts. */
    private static final Duration REGROUP = Duration.ofSeconds(25);

    @Override
    public String key() {
        return "cache";
    }

    @Override
    public Plan read(Keys keys) {
        Duration every = keys.duration("every", Duration.ofMillis(500));
        Duration bound = Duration.ofSeconds(keys.count("max-staleness-seconds", 5, 1, 10));
        boolean closeFirst = keys.flag("close-first", false);
        boolean regroup = keys.flag("regroup", false);
        return stage -> new Run(stage, every, bound, closeFirst, regroup);
    }

    /** These keep heartbeats from being accepted. */
    @Override
    public Set<Kind> favors() {
        return Set.of(Kind.CLOCK, Kind.CUT);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put("every", dice.millis(100, 2000));
        keys.put("max-staleness-seconds", dice.pick("2", "5", "10"));
        keys.put("close-first", dice.pick("true", "false"));
        keys.put("regroup", dice.pick("true", "false"));
        return keys;
    }

    @Override
    public Set<Kind> avoids() {
        return Set.of(Kind.DRIFT);
    }

    /** One row, which changes once. */
    private record Change(int row, Instance writer, Duration at) {}

    private record Pair(int reader, int writer) {}

    /** The latest span of undisturbed contact, and whether any has been long enough. */
    private record Contact(Duration since, boolean proven) {}

    private static final class Run implements WorkloadRun {
        private final Stage stage;
        private final Duration bound;
        private final boolean closeFirst;
        private final Map<Integer, ClusterCaches> caches = new LinkedHashMap<>();
        private final Map<Pair, Contact> contacts = new LinkedHashMap<>();
        private final List<Change> changes = new ArrayList<>();
        private final Map<Integer, List<Instance>> witnessesOfLeave = new LinkedHashMap<>();
        private Duration regroupedAt = Duration.ZERO;
        private int group;
        private long sessions;

        Run(Stage stage, Duration every, Duration bound, boolean closeFirst, boolean regroup) {
            this.stage = stage;
            this.bound = bound;
            this.closeFirst = closeFirst;
            stage.work(every, this::change);
            stage.every(Duration.ofSeconds(1), this::watchContacts);
            stage.work(Duration.ofSeconds(1), this::checkHit);
            if (regroup) {
                stage.every(REGROUP, this::regroup);
            }
        }

        @Override
        public void started(Instance instance) {
            open(instance);
            change(instance);
        }

        private void regroup() {
            List<Instance> all = readers();
            if (stage.working()
                    && all.size() == stage.instances().size()
                    && all.stream().allMatch(Instance::isStaying)) {
                group++;
                regroupedAt = stage.now();
                contacts.clear();
                all.forEach(
                        each -> Objects.requireNonNull(caches.get(each.id())).close());
                all.forEach(this::open);
                all.forEach(this::change);
            }
        }

        private void open(Instance instance) {
            caches.put(
                    instance.id(),
                    ClusterCaches.builder(instance.cluster())
                            .scheduler(instance.scheduler(), instance::nanoTime)
                            .random(() -> ++sessions)
                            .spec("maximumSize=10000") // An expiry could hide a lost invalidation.
                            .maxStaleness(bound)
                            .group("group-" + group)
                            .start());
        }

        @Override
        public CompletionStage<?> stopping(Instance instance) {
            if (!instance.isPaused() && caches.containsKey(instance.id())) {
                // The second one waits in a batch.
                change(instance);
                change(instance);
                if (closeFirst) {
                    Objects.requireNonNull(caches.remove(instance.id())).close();
                }
            }
            witnessesOfLeave.put(instance.id(), witnesses(instance));
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void ended(Instance writer) {
            List<Instance> witnesses = witnessesOfLeave.getOrDefault(writer.id(), witnesses(writer));
            for (Instance reader : witnesses) {
                boolean heard = inContact(reader, writer);
                // A member with the facts of an earlier group does not count as a newcomer.
                Excuse regrouped = Excuse.SPLIT.when(group > 0);
                stage.after(AFTER_END, () -> {
                    Excuse excuse = regrouped
                            .or(Conditions.between(stage, reader, writer, writer.startedAt()))
                            .when(!heard);
                    if (isReader(reader) && stage.owes(Promise.INVALIDATION_OUTLIVES, excuse)) {
                        changesBy(writer).forEach(change -> check(reader, change, "after its writer has ended"));
                    }
                });
            }
        }

        private void checkHit(Instance reader) {
            Duration since = stage.now();
            if (!isReader(reader) || !stage.isDue(Promise.CACHE_HITS, since)) {
                return;
            }
            ClusterCache<Integer, String> steady =
                    Objects.requireNonNull(caches.get(reader.id())).cache("steady");
            steady.get(0, row -> "steady");
            stage.after(Duration.ofSeconds(1), () -> {
                Excuse excuse = Excuse.POOR_NETWORK
                        .when(stage.network().loss() > 0)
                        .or(Conditions.sharedSlowLink(stage, since))
                        .or(Excuse.ENDED.when(awaitsLostMachine(reader)));
                if (stage.isDue(Promise.CACHE_HITS, since)
                        && regroupedAt.plus(CONTACT).compareTo(since) < 0
                        && stage.owes(Promise.CACHE_HITS, excuse)
                        && steady.getIfPresent(0) == null) {
                    throw stage.violation(reader, "a calm cache has lost a row that nobody changed");
                }
            });
        }

        /** Nothing tells a machine without power from one that is cut off, until the operator does. */
        private boolean awaitsLostMachine(Instance reader) {
            return isReader(reader)
                    && Objects.requireNonNull(caches.get(reader.id())).silentMembers().stream()
                            .anyMatch(name -> stage.instances().stream()
                                    .noneMatch(each -> each.name().equals(name)));
        }

        @Override
        public void verify() {
            for (Instance writer : readers()) {
                stage.checks(Promise.INVALIDATION_SPREADS);
                changesBy(writer)
                        .forEach(change -> witnesses(writer).forEach(reader -> check(reader, change, "at the end")));
            }
        }

        @Override
        public void probe() {
            readers().forEach(this::checkHit);
            readers().forEach(this::change);
            // Heartbeats would be most of the cost of a run's quiet end.
            stage.after(bound.plus(CONTACT), () -> {
                verify();
                readers()
                        .forEach(reader -> Objects.requireNonNull(caches.remove(reader.id()))
                                .close());
            });
        }

        @SuppressWarnings("ReferenceEquality")
        private void change(Instance writer) {
            // A cache retires with its node's last writes.
            if (!caches.containsKey(writer.id())
                    || writer.cluster().lifecycle().phase().compareTo(Lifecycle.Phase.HANDING_OFF) >= 0) {
                return;
            }
            Change change = new Change(changes.size(), writer, stage.now());
            changes.add(change);
            readers().forEach(reader -> rows(reader).get(change.row(), row -> "old"));
            rows(writer).invalidate(change.row());
            stage.checks(Promise.CACHE_SEES_OWN);
            check(writer, change, "after its own invalidation");
            List<Instance> covered = readers().stream()
                    .filter(reader -> reader != writer
                            && stage.owes(Promise.CACHE_BOUND, Excuse.SPLIT.when(!inContact(reader, writer))))
                    .toList();
            stage.after(
                    bound.plus(TRANSIT),
                    () -> covered.forEach(reader -> check(reader, change, "beyond max-staleness")));
        }

        private void check(Instance reader, Change change, String when) {
            if (isReader(reader) && rows(reader).getIfPresent(change.row()) != null) {

                throw stage.violation(
                        reader,
                        "a cache returns an old value " + when + "\n"
                                + change.writer().name() + " invalidated row " + change.row() + " at "
                                + change.at().toMillis() + " ms");
            }
        }

        private void watchContacts() {
            Duration now = stage.now();

            Duration since = now.minusSeconds(1);
            List<Instance> instances = stage.instances();
            // Searches the disturbances once for each process, because a fleet has thousands of pairs.
            List<Instance> disturbed = instances.stream()
                    .filter(each -> !Conditions.canTalk(stage, each, since))
                    .toList();
            for (Instance reader : readers()) {
                for (Instance writer : instances) {
                    Pair pair = new Pair(reader.id(), writer.id());
                    Contact known = contacts.getOrDefault(pair, new Contact(now, false));
                    if (disturbed.contains(reader)
                            || disturbed.contains(writer)
                            || !stage.connectedSince(reader.machine(), writer.machine(), since)
                            || Conditions.unlisted(stage, reader, writer, since) != Excuse.NONE) {
                        known = new Contact(now, known.proven());
                    } else if (now.minus(known.since()).compareTo(CONTACT) >= 0) {
                        known = new Contact(known.since(), true);
                    }
                    contacts.put(pair, known);
                }
            }
        }

        /** Returns whether the reader has heard the writer, however long ago. */
        private boolean inContact(Instance reader, Instance writer) {
            Contact contact = contacts.get(new Pair(reader.id(), writer.id()));
            return contact != null && contact.proven();
        }

        private List<Instance> witnesses(Instance writer) {
            return readers().stream()
                    .filter(reader -> stage.listsSince(reader, writer, stage.now()))
                    .toList();
        }

        private List<Change> changesBy(Instance writer) {
            return changes.stream()
                    .filter(change -> change.writer().id() == writer.id())
                    .toList();
        }

        private List<Instance> readers() {
            return stage.instances().stream().filter(this::isReader).toList();
        }

        private boolean isReader(Instance instance) {
            return instance.isActive() && caches.containsKey(instance.id());
        }

        private ClusterCache<Integer, String> rows(Instance instance) {
            return Objects.requireNonNull(caches.get(instance.id())).cache("rows");
        }
    }
}
