package dev.hearsay.agent.service;

import dev.hearsay.HearsayException;
import dev.hearsay.agent.Causes;
import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.access.Token;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Prefer;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.condition.NodeConditions;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.service.NodeServices;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The node's services as the agent's clients see them. Look-ups go straight to the node, and those that include
 * critical instances also list the instances of failed members, as Consul does. Changes go in order through the {@link Registrar}
 * on one thread, where their futures complete once they are saved. A change that cannot be saved stays in effect, and fails with
 * {@link IllegalStateException}. Thread-safe.
 */
public final class AgentServices implements Services, AutoCloseable {
    /** How many changes may wait for the disk. Further ones are refused. */
    private static final int MAX_PENDING = 4096;

    /** Collects the changes of the catalog, so that a burst costs one comparison with the saved services. */
    private static final long SWEEP_DELAY_MILLIS = 500;

    private static final long RETRY_MILLIS = 2000;

    private static final long CLOSE_SECONDS = 5;

    /** Consul's least {@code deregister_critical_service_after}. Definitions with "5s" are common, and count on it. */
    private static final Duration MIN_DEREGISTER_AFTER = Duration.ofMinutes(1);

    private final NodeServices node;
    private final ConditionList conditions;
    private final Duration minDeregisterAfter;
    private final @Nullable Path file;
    private final ScriptChecks scripts;
    private final ScheduledThreadPoolExecutor thread;
    private final Token token;

    /** This object, or the one that it is a view of. */
    private final AgentServices owner;

    private final Semaphore room = new Semaphore(MAX_PENDING);
    private final AtomicBoolean sweepDue = new AtomicBoolean();

    // Made on the thread with the first change, so an agent that only looks up has neither.
    private @Nullable Registrar registrar;
    private Runnable release = () -> {};

    /** Wraps the node's services. With a null file, nothing survives a restart. */
    public AgentServices(Cluster cluster, @Nullable Path file, ScriptChecks scripts) {
        this(cluster, file, scripts, MIN_DEREGISTER_AFTER);
    }

    AgentServices(Cluster cluster, @Nullable Path file, ScriptChecks scripts, Duration minDeregisterAfter) {
        this.minDeregisterAfter = minDeregisterAfter;
        this.node = cluster.feature(NodeServices.class);
        this.conditions = cluster.feature(NodeConditions.class).list();
        this.file = file;
        this.scripts = scripts;
        this.token = Token.NOT_NEEDED;
        this.owner = this;
        this.thread = new ScheduledThreadPoolExecutor(1, DaemonThreads.named("services"));
        thread.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    }

    private AgentServices(AgentServices owner, Token token) {
        this.minDeregisterAfter = owner.minDeregisterAfter;
        this.node = owner.node;
        this.conditions = owner.conditions;
        this.file = owner.file;
        this.scripts = owner.scripts;
        this.thread = owner.thread;
        this.token = token;
        this.owner = owner;
    }

    /** Returns a view for a client's changes, which fail unless its token allows them. Check and change are one step. */
    public AgentServices as(Token client) {
        return new AgentServices(owner, client);
    }

    private ServiceRights rights() {
        return new ServiceRights(token, owner.registrar());
    }

    /**
     * Offers the configured and the saved services. If the file exists, call it before any change. Blocks.
     *
     * @throws HearsayException if the node refuses a configured service, or if the file cannot be used
     */
    public void start(ConfiguredServices configured) {
        try {
            run(() -> registrar().start(configured)).join();
        } catch (CompletionException e) {
            throw new HearsayException(String.valueOf(Causes.unwrap(e).getMessage()), e);
        }
    }

    /** Follows the configuration files. Returns what the node has refused, a line each. Blocks. */
    public List<String> reload(ConfiguredServices configured) {
        return call(() -> registrar().reload(configured))
                .exceptionally(e -> List.of("services: " + e.getMessage()))
                .join();
    }

    @Override
    public CompletableFuture<Void> register(Registration registration) {
        return run(() -> rights().toRegister(registration).register(registration, null));
    }

    /** Registers a service as Consul does: the other checks that clients have given it stay. */
    public CompletableFuture<Void> registerKeepingChecks(Registration registration) {
        return run(() -> rights().toRegister(registration).registerKeepingChecks(registration));
    }

    @Override
    public CompletableFuture<Void> registerInMaintenance(Registration registration, String reason) {
        return run(() -> rights().toRegister(registration).register(registration, reason));
    }

    @Override
    public CompletableFuture<Boolean> deregister(String serviceId) {
        return owner.call(() -> rights().toChange(serviceId).deregister(serviceId));
    }

    @Override
    public CompletableFuture<Void> addCheck(String serviceId, Check check) {
        return run(() -> rights().toDefine(serviceId, List.of(check)).addCheck(serviceId, check));
    }

    @Override
    public CompletableFuture<Boolean> removeCheck(String checkId) {
        return owner.call(() -> rights().toChangeCheck(checkId).removeCheck(checkId));
    }

    @Override
    public CompletableFuture<Void> report(String checkId, HealthStatus status, String output) {
        return run(() -> rights().toChangeCheck(checkId).report(checkId, status, output));
    }

    @Override
    public CompletableFuture<Void> beginMaintenance(String serviceId, String reason) {
        return run(() -> rights().toChange(serviceId).maintenance(serviceId, reason));
    }

    @Override
    public CompletableFuture<Void> endMaintenance(String serviceId) {
        return run(() -> rights().toChange(serviceId).maintenance(serviceId, null));
    }

    @Override
    public List<String> names() {
        return node.namesWithFailed();
    }

    @Override
    public List<ServiceInstance> instances(String name) {
        return node.instances(name);
    }

    @Override
    public List<ServiceInstance> allInstances(String name) {
        return node.instancesWithFailed(name);
    }

    @Override
    public List<ServiceInstance> instancesOn(String member) {
        return node.instancesWithFailedOn(member);
    }

    @Override
    public List<CheckState> memberChecks(String member) {
        return node.memberChecks(member);
    }

    @Override
    public Optional<ServiceInstance> random(String name) {
        return node.random(name);
    }

    @Override
    public Optional<ServiceInstance> roundRobin(String name) {
        return node.roundRobin(name);
    }

    @Override
    public void prefer(Prefer scope) {
        node.prefer(scope);
    }

    @Override
    public List<ServiceInstance> candidates(String name) {
        return node.candidates(name);
    }

    @Override
    public CompletableFuture<Optional<ServiceInstance>> nearest(String name) {
        return node.nearest(name);
    }

    @Override
    public Cluster.Subscription watch(String name, Consumer<? super List<ServiceInstance>> listener) {
        return node.watch(name, listener);
    }

    @Override
    public Cluster.Subscription watchAll(Consumer<? super Set<String>> listener) {
        return node.watchAll(listener);
    }

    @Override
    public List<Registration> registrations() {
        return node.registrations();
    }

    @Override
    public List<CheckState> localChecks() {
        return node.localChecks();
    }

    private Registrar registrar() {
        if (registrar == null) {
            SavedServices saved = new SavedServices(file, this::onSaved);
            registrar = new Registrar(node, saved, scripts, thread, minDeregisterAfter);
            Cluster.Subscription changes = node.watchAll(names -> sweepAfter(SWEEP_DELAY_MILLIS));
            release = () -> {
                changes.close();
                registrar().forgetVanished();
                saved.close();
            };
        }
        return registrar;
    }

    /** A sweep saves all that is unsaved, so it also serves as the next try. */
    private void onSaved(@Nullable String failure) {
        if (failure == null) {
            conditions.clear(ConditionKind.SERVICES_NOT_KEPT);
        } else {
            conditions.raiseQuietly(
                    ConditionKind.SERVICES_NOT_KEPT,
                    "a restart will lose changes of services: " + failure,
                    "free disk space, or correct the file's permissions. The agent keeps trying");
            sweepAfter(RETRY_MILLIS);
        }
    }

    private synchronized void sweepAfter(long millis) {
        if (!thread.isShutdown() && sweepDue.compareAndSet(false, true)) {
            var _ = thread.schedule(this::sweep, millis, TimeUnit.MILLISECONDS);
        }
    }

    private void sweep() {
        sweepDue.set(false);
        registrar().forgetVanished();
    }

    private CompletableFuture<Void> run(Runnable change) {
        return owner.call(() -> {
            change.run();
            return null;
        });
    }

    private synchronized <T> CompletableFuture<T> call(Supplier<@Nullable T> change) {
        if (thread.isShutdown()) {
            return CompletableFuture.failedFuture(new ServicesUnavailable("the agent is shutting down"));
        }
        if (!room.tryAcquire()) {
            return CompletableFuture.failedFuture(
                    new ServicesUnavailable(MAX_PENDING + " changes of services wait to be saved: try again later"));
        }
        CompletableFuture<T> result = new CompletableFuture<>();
        thread.execute(() -> {
            room.release();
            try {
                result.complete(change.get());
            } catch (RuntimeException e) {
                result.completeExceptionally(Causes.unwrap(e));
            }
        });
        return result;
    }

    /** Finishes the waiting changes and releases the file. Call it before the node closes. */
    @Override
    public void close() {
        synchronized (this) {
            if (!thread.isShutdown()) {
                thread.execute(() -> release.run());
                thread.shutdown();
            }
        }
        try {
            thread.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
