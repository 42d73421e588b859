package dev.hearsay.experiment.workload;

import static dev.hearsay.experiment.workload.PartitionPool.SERVICE;
import static dev.hearsay.experiment.workload.PartitionPool.WATCH;

import dev.hearsay.api.partition.Partitions;
import dev.hearsay.api.service.Service;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * The application of {@link PartitionsWorkload}: starts and stops a worker in each instance. {@link HolderChecks},
 * {@link KeyRequestChecks} and {@link OwnerChecks} judge what the workers see.
 */
final class PartitionsRun implements WorkloadRun {
    private static final long EXECUTOR_MILLIS = 20;

    private final Stage stage;
    private final PartitionsWorkload.Settings settings;
    private final PartitionPool pool;
    private final HolderChecks handoffs;
    private final KeyRequestChecks requests;
    private final OwnerChecks owners;

    PartitionsRun(Stage stage, PartitionsWorkload.Settings settings) {
        this.stage = stage;
        this.settings = settings;
        this.pool = new PartitionPool(stage, settings);
        this.handoffs = new HolderChecks(stage, settings, pool);
        this.requests = new KeyRequestChecks(stage, pool);
        this.owners = new OwnerChecks(stage, settings, pool, handoffs);
        stage.work(settings.every(), requests::request);
        stage.atArrival(requests::request);
        Conditions.watch(stage, WATCH, owners::watch);
    }

    @Override
    public void started(Instance instance) {
        pool.noteSeeds();
        if (!pool.isBystander(instance)) {
            pool.add(new PartitionWorker(instance, stage.now(), this::partitions));
            if (settings.service()) {
                var _ = instance.cluster().services().register(Service.of(SERVICE, 80));
            }
        }
    }

    private Partitions partitions(PartitionWorker worker) {
        Instance instance = worker.instance;
        Partitions.Builder builder = instance.cluster()
                .partitions()
                .count(settings.count())
                .onAcquire((partition, state) -> handoffs.onAcquire(worker, partition, state))
                .onRelease(partition -> handoffs.onRelease(worker, partition))
                .onRequest(KeyRequestChecks.TOUCH, request -> requests.onRequest(worker, request));
        if (settings.merge()) {
            builder.onConflict(handoffs::merge);
        } else {
            builder.onConflictKeepOlder();
        }
        if (settings.ownExecutor()) {
            builder.executor(task -> {
                var _ = instance.scheduler().schedule(task, EXECUTOR_MILLIS, TimeUnit.MILLISECONDS);
            });
        }
        return (settings.service() ? builder.amongService(SERVICE) : builder.amongAll()).build();
    }

    @Override
    public CompletionStage<?> stopping(Instance instance) {
        pool.noteSeeds();
        PartitionWorker worker = pool.worker(instance);
        CompletableFuture<Void> drained = new CompletableFuture<>();
        if (worker == null) {
            return CompletableFuture.completedFuture(null);
        }
        worker.stoppingAt = stage.now();
        if (settings.service()) {
            var _ = instance.cluster().services().deregister(SERVICE);
        }
        Runnable next = () -> {
            if (settings.closeFirst()) {
                worker.partitions.close();
            }
            drained.complete(null);
        };
        var _ = instance.scheduler().schedule(next, settings.service() ? 2 : 0, TimeUnit.SECONDS);
        return drained;
    }

    @Override
    public void ended(Instance instance) {
        pool.noteSeeds();
        PartitionWorker worker = pool.worker(instance);
        if (worker == null) {
            return;
        }
        worker.endedAt = stage.now();
        handoffs.ended(worker);
    }

    @Override
    public void verify() {
        owners.verify();
    }

    @Override
    public void probe() {
        requests.probe();
    }
}
