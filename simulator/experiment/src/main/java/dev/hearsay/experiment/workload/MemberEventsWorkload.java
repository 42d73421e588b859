package dev.hearsay.experiment.workload;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Each process keeps a member list of its own from the events that it hears, and changes a tag now and then. The checker
 * demands that
 *
 * <ul>
 *   <li>that list equals {@code members()}, apart from incarnations, whenever the executor works;
 *   <li>a process is shown as leaving or as having left only if it, or a later one of its name, was told to stop;
 *   <li>in the end all running processes list each other as alive, with their last tags.
 * </ul>
 */
public final class MemberEventsWorkload implements WorkloadType {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    @Override
    public String key() {
        return "member-events";
    }

    @Override
    public Plan read(Keys keys) {
        Duration every = keys.duration("every", Duration.ofSeconds(10));
        return stage -> new Run(stage, every);
    }

    /** Pauses make a member flap. */
    @Override
    public Set<Kind> favors() {
        return Set.of(Kind.PAUSE);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        return Map.of("every", dice.millis(1_000, 60_000));
    }

    /** What one process has heard. */
    private static final class Observer {
        final Map<String, String> replayed = new TreeMap<>();
        String lastDifference = "";
    }

    private record Start(Instance instance, long incarnation) {}

    private static final class Run implements WorkloadRun {
        private final Stage stage;
        private final Map<Instance, Observer> observers = new LinkedHashMap<>();
        private final List<Start> starts = new ArrayList<>();
        private final Set<Instance> toldToStop = new HashSet<>();

        Run(Stage stage, Duration every) {
            this.stage = stage;
            Consumer<Instance> retag = instance -> {
                var _ = instance.cluster()
                        .tag("changed", Long.toString(stage.now().toMillis()));
            };
            stage.work(every, retag);
            stage.atArrival(retag);
            Conditions.watch(stage, CHECK_INTERVAL, () -> observers.forEach(this::check));
        }

        @Override
        public void started(Instance instance) {
            Observer observer = new Observer();
            observers.put(instance, observer);
            starts.add(new Start(instance, instance.cluster().self().incarnation()));
            instance.cluster().listen(event -> hear(instance, observer, event));
            observer.replayed.putAll(listed(instance));
        }

        @Override
        public CompletionStage<?> stopping(Instance instance) {
            toldToStop.add(instance);
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void ended(Instance instance) {
            observers.remove(instance);
        }

        @Override
        public void verify() {
            for (Instance one : stage.instances()) {
                Observer observer = observers.get(one);
                if (observer != null && !observer.replayed.equals(listed(one))) {
                    throw stage.violation(
                            one, "its events do not give its member list in the end\n" + difference(one, observer));
                }
                for (Instance other : stage.instances()) {
                    stage.checks(Promise.MEMBERS_AGREE);
                    String seen = listed(one).get(other.name());
                    if (!describe(other.cluster().self()).equals(seen)) {
                        throw stage.violation(
                                one, "it is wrong about a running member in the end\n" + other.name() + ": " + seen);
                    }
                }
            }
        }

        private void hear(Instance instance, Observer observer, MemberEvent event) {
            ClusterMember member = event.member();
            if (event.kind() == MemberEvent.Kind.REAPED) {
                observer.replayed.remove(member.name());
                return;
            }
            observer.replayed.put(member.name(), describe(member));
            if ((member.status() == Status.LEAVING || member.status() == Status.LEFT)
                    && stage.owes(Promise.LEAVE_IS_TRUE, Excuse.NONE)
                    && !wasToldToStop(member)) {
                throw stage.violation(instance, "it shows a process as leaving that was never told to stop\n" + event);
            }
        }

        /** The intent of a later process may overtake the news of its start, and then marks the entry of its name. */
        private boolean wasToldToStop(ClusterMember member) {
            boolean told = false;
            for (Start start : starts) {
                if (start.instance.name().equals(member.name())) {
                    told = toldToStop.contains(start.instance) || (told && start.incarnation > member.incarnation());
                }
            }
            return told;
        }

        private void check(Instance instance, Observer observer) {
            boolean stalled =
                    !Conditions.spared(stage, instance, stage.now().minus(Conditions.BACKLOG), Conditions.STALLS);
            if (!stage.owesAtTick(Promise.EVENTS_GIVE_LIST, Excuse.RECENT_FAULT.when(stalled))) {
                observer.lastDifference = "";
                return;
            }
            // An event may be on its way to the listener at this instant.
            String difference = observer.replayed.equals(listed(instance)) ? "" : difference(instance, observer);
            if (!difference.isEmpty() && difference.equals(observer.lastDifference)) {
                throw stage.violation(instance, "its events do not give its member list\n" + difference);
            }
            observer.lastDifference = difference;
        }

        private static String difference(Instance instance, Observer observer) {
            return "events: " + observer.replayed + "\nmembers(): " + listed(instance);
        }

        private static Map<String, String> listed(Instance instance) {
            Map<String, String> listed = new TreeMap<>();
            instance.cluster().members().forEach(member -> listed.put(member.name(), describe(member)));
            return listed;
        }

        /** The text has all but the incarnation, which changes without an event. */
        private static String describe(ClusterMember member) {
            return member.toString();
        }
    }
}
