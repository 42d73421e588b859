package dev.hearsay.experiment.workload;

import static dev.hearsay.experiment.workload.PartitionPool.NEWS;
import static dev.hearsay.experiment.workload.PartitionPool.SETTLING;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.KeyRequest;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import dev.hearsay.experiment.workload.Instance.Phase;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to keys, and checks them. A request runs once, at a holder, and ends in time. Starts and leaves do not
 * make it fail.
 */
final class KeyRequestChecks {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    static final RequestType<String, String> TOUCH =
            RequestType.of("touch", Codec.TEXT, Codec.TEXT).withTimeout(TIMEOUT);

    private final Stage stage;
    private final PartitionPool pool;
    private final Separations separations;
    private final Set<InetSocketAddress> addresses = new LinkedHashSet<>();
    private final BitSet handled = new BitSet();
    private final BitSet completed = new BitSet();
    private int requests;

    KeyRequestChecks(Stage stage, PartitionPool pool) {
        this.stage = stage;
        this.pool = pool;
        this.separations = pool.separations();
    }

    void started(Instance instance) {
        addresses.add(instance.cluster().self().address());
    }

    void request(Instance instance) {
        PartitionWorker worker = pool.worker(instance);
        if (worker == null) {
            return;
        }
        int id = requests++;
        String key = "key-" + id;
        Duration sent = stage.now();
        int partition = worker.partitions.partition(key);
        Optional<PartitionWorker> holder = pool.holders(partition).stream()
                .filter(each -> worker.partitions.map().owns(each.instance.name(), partition))
                .findFirst();
        var unused = worker.partitions.request(key, TOUCH, String.valueOf(id)).whenComplete((reply, failure) -> {
            completed.set(id);
            stage.after(Duration.ZERO, () -> {
                Excuse excuse = holder.filter(each -> keeps(each, partition, sent))
                        .map(each -> onTheWay(instance, each.instance, sent))
                        .orElseGet(() -> duringMove(
                                instance, sent, failure == null || failure instanceof MemberUnreachableException));
                onOutcome(instance, key, excuse.or(Excuse.FULL_LINK.when(pool.slow())), reply, failure);
            });
        });
        stage.after(TIMEOUT.plusSeconds(1), () -> {
            if (!completed.get(id) && instance.isUp() && !pool.disturbedSince(sent)) {
                throw stage.violation(instance, "request " + id + " has outlasted its timeout");
            }
        });
    }

    String onRequest(PartitionWorker worker, KeyRequest<String> request) {
        int id = Integer.parseInt(request.payload());
        stage.checks(Promise.KEY_CALL_RUNS_ONCE);
        String problem = "";
        if (!worker.held.get(worker.partitions.partition(request.key()))) {
            problem = "request " + id + " ran at a member that does not hold its partition";
        } else if (handled.get(id)) {
            problem = "request " + id + " ran twice";
        }
        handled.set(id);
        if (!problem.isEmpty()) {
            // A handler's exception would only reach the sender.
            var violation = stage.violation(worker.instance, problem);
            stage.after(Duration.ZERO, () -> {
                throw violation;
            });
        }
        return request.key();
    }

    private void onOutcome(Instance sender, String key, Excuse excuse, String reply, @Nullable Throwable failure) {
        if (failure == null && !reply.equals(key)) {
            throw stage.violation(sender, "the request to " + key + " got the reply of " + reply);
        }
        if (stage.owes(Promise.KEY_CALL_SUCCEEDS, excuse) && failure != null) {
            throw stage.violation(sender, "a request failed without a fault\n" + failure);
        }
    }

    private static boolean keeps(PartitionWorker worker, int partition, Duration since) {
        return worker.held.get(partition)
                && worker.instance.phase() == Phase.RUNNING
                && requireNonNull(worker.heldSince.get(partition)).compareTo(since) <= 0;
    }

    /** A request to a partition that stays with its owner depends on those two members alone. */
    private Excuse onTheWay(Instance sender, Instance holder, Duration sent) {
        return Conditions.ended(sender, holder)
                .or(Conditions.between(stage, sender, holder, sent.minus(Conditions.DEAD_LINK)))
                .or(Conditions.unlisted(stage, sender, holder, sent))
                .or(Conditions.dropped(stage, sender, holder, sent.minus(Conditions.IDLE_LINK)));
    }

    /** A move needs an answer from every member. */
    private Excuse duringMove(Instance sender, Duration sent, boolean mayBeUnreachable) {
        Duration before = sent.minus(SETTLING);
        return Conditions.ended(sender, sender)
                .or(Excuse.MISCONFIGURED.when(pool.misconfigured()))
                .or(Excuse.SPLIT.when(separations.splitSince(before)))
                .or(Excuse.RECENT_FAULT.when(pool.disturbedSince(before)
                        || (pool.lastVerdictDue().compareTo(before) >= 0
                                && stage.disturbedSince(Duration.ZERO, each -> each.kind() == Kind.CRASH))))
                .or(Excuse.SILENT_SEED.when(seedMayBeSilent(sent.minus(TIMEOUT).minus(NEWS))))
                .or(Excuse.NO_HEIR.when(pool.lastShortage().compareTo(sent) >= 0))
                .or(Excuse.any(
                        stage.instances(),
                        other -> Conditions.dropped(stage, sender, other, before.minus(Conditions.IDLE_LINK))
                                .when(mayBeUnreachable)));
    }

    /** A starting member waits for a seed whose machine is off or was replaced, until its join times out. */
    private boolean seedMayBeSilent(Duration since) {
        return stage.disturbedSince(since, each -> each.kind() == Kind.START)
                && (addresses.size() > stage.machines()
                        || stage.disturbedSince(Duration.ZERO, each -> each.kind() == Kind.CRASH));
    }
}
