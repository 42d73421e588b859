package dev.hearsay.experiment.workload;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.KeyRequest;
import java.time.Duration;
import java.util.BitSet;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to keys, and checks them. A request runs once, at a holder, and ends in time. In a settled cluster
 * it succeeds.
 */
final class KeyRequestChecks {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    static final RequestType<String, String> TOUCH =
            RequestType.of("touch", Codec.TEXT, Codec.TEXT).withTimeout(TIMEOUT);

    /** How many requests each process sends in the final round. */
    private static final int PROBES = 16;

    private final Stage stage;
    private final PartitionPool pool;
    private final BitSet handled = new BitSet();
    private final BitSet completed = new BitSet();
    private int requests;

    KeyRequestChecks(Stage stage, PartitionPool pool) {
        this.stage = stage;
        this.pool = pool;
    }

    void probe() {
        for (int i = 0; i < PROBES; i++) {
            stage.active().forEach(this::request);
        }
    }

    void request(Instance instance) {
        PartitionWorker worker = pool.worker(instance);
        if (worker == null) {
            return;
        }
        int id = requests++;
        String key = "key-" + id;
        Duration sent = stage.now();
        var _ = worker.partitions.request(key, TOUCH, String.valueOf(id)).whenComplete((reply, failure) -> {
            completed.set(id);
            stage.after(Duration.ZERO, () -> onOutcome(worker, key, sent, reply, failure));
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

    private void onOutcome(
            PartitionWorker sender, String key, Duration sent, String reply, @Nullable Throwable failure) {
        if (failure == null && !reply.equals(key)) {
            throw stage.violation(sender.instance, "the request to " + key + " got the reply of " + reply);
        }
        if (stage.isDue(Promise.KEY_CALL_SUCCEEDS, sent)
                && ownerRunsHandoff(sender, key)
                && stage.owes(Promise.KEY_CALL_SUCCEEDS, Conditions.sharedSlowLink(stage, sent))
                && failure != null) {
            throw stage.violation(sender.instance, "a request failed without a fault\n" + failure);
        }
    }

    private boolean ownerRunsHandoff(PartitionWorker sender, String key) {
        int partition = sender.partitions.partition(key);
        return sender.map()
                .map(map -> pool.up().stream().anyMatch(each -> map.owns(each.instance.name(), partition)))
                .orElse(true);
    }
}
