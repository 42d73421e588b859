package dev.hearsay.node.lease;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.internal.Encoding;
import dev.hearsay.api.internal.Require;
import dev.hearsay.api.lease.Claim;
import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.Lease;
import dev.hearsay.api.lease.LeaseException;
import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.api.lease.Leases;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Event;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.callback.AwaitedFuture;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.link.Links;
import dev.hearsay.node.runtime.CallLimiter;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.text.Durations;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A node's leases and claims: checks the application's calls, passes them to the {@link LeaseDriver}, and answers with
 * futures.
 */
@SuppressWarnings("FutureReturnValueIgnored") // The second future of a thenRun is of no use to anybody.
public final class NodeLeases implements Leases, HandsOver {
    /** The timeout of a request that has none. */
    private static final long FOREVER = Long.MAX_VALUE;

    /** Centuries would overflow the clock. */
    private static final long MAX_DAYS = 36_500;

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Voters voters;
    private final VoterChecks checks;
    private final ClaimTable table = new ClaimTable();
    private final List<ListenerQueue<String>> listeners = new CopyOnWriteArrayList<>();
    private final LeaseDriver driver;
    private final EnumCounters<JobRun.Outcome> jobOutcomes = new EnumCounters<>("hearsay.jobs_", JobRun.Outcome.class);

    /** Changed on the loop. */
    private final Set<Contender> contenders = Collections.synchronizedSet(new LinkedHashSet<>());

    // On the loop.
    private boolean starting;

    /** Starts nothing. Any thread. */
    public NodeLeases(FeatureContext context) {
        this.context = context;
        this.loop = context.loop();
        this.voters = context.setup().voters();
        this.checks = new VoterChecks(loop, voters);
        this.driver = new LeaseDriver(
                context, table, () -> listeners.forEach(listener -> listener.offer("a change of claims")));
    }

    // ---- what applications call

    @Override
    public Subscription lead(String name, Job job) {
        return withTerm(TERM).lead(name, job);
    }

    @Override
    public Subscription every(String name, Duration period, Job job) {
        return withTerm(TERM).every(name, period, job);
    }

    @Override
    public WithClaims withClaims() {
        return new WithClaims() {
            @Override
            public Subscription lead(String name, ClaimJob job) {
                return enter(new Leader(context, driver, claimCall(checkName(name)), claimBody(job)));
            }

            @Override
            public Subscription every(String name, Duration period, ClaimJob job) {
                checkPeriodicJob(checkName(name), period);
                return enter(new PeriodicJob(context, driver, claimCall(name), claimBody(job), period, jobOutcomes));
            }
        };
    }

    private static JobRun.Body body(Job job) {
        requireNonNull(job, "job is null");
        return grant -> job.run((Lease) grant);
    }

    private static JobRun.Body claimBody(ClaimJob job) {
        requireNonNull(job, "job is null");
        return grant -> job.run((Claim) grant);
    }

    private static LockCall claimCall(String name) {
        return new LockCall(List.of(name), 0, true);
    }

    private Subscription enter(Contender contender) {
        var mayRun = context.lifecycle().serving().mayRun();
        loop.command(() -> {
            contenders.add(contender);
            context.lifecycle().when(mayRun, contender::compete);
        });
        return () -> loop.command(() -> dismiss(contender));
    }

    private CompletableFuture<Void> dismiss(Contender contender) {
        return contender.resign().thenRun(() -> contenders.remove(contender));
    }

    @Override
    public CompletableFuture<Lease> hold(String name) {
        return withTerm(TERM).hold(name);
    }

    @Override
    public CompletableFuture<Optional<Lease>> tryHold(String name) {
        return withTerm(TERM).tryHold(name);
    }

    @Override
    public CompletableFuture<Optional<Lease>> tryHold(String name, Duration timeout) {
        return withTerm(TERM).tryHold(name, timeout);
    }

    @Override
    public WithTerm withTerm(Duration term) {
        if (requireNonNull(term, "term is null").compareTo(TERM) < 0 || term.compareTo(voters.maxTerm()) > 0) {
            throw new IllegalArgumentException(
                    "term is " + Durations.text(term) + ": must be at least 5s, and at most the "
                            + Durations.text(voters.maxTerm()) + " of maxLeaseTerm or -max-lease-term");
        }
        return new WithTerm() {
            private LockCall call(String name, boolean waits) {
                checkLease(name);
                return new LockCall(List.of(name), term.toNanos(), waits);
            }

            @Override
            public Subscription lead(String name, Job job) {
                return enter(new Leader(context, driver, call(name, true), body(job)));
            }

            @Override
            public Subscription every(String name, Duration period, Job job) {
                LockCall call = call(name, true);
                checkPeriodicJob(name, period);
                return enter(new PeriodicJob(context, driver, call, body(job), period, jobOutcomes));
            }

            @Override
            public CompletableFuture<Lease> hold(String name) {
                return request(call(name, true), FOREVER, handle -> (Lease) handle.orElseThrow());
            }

            @Override
            public CompletableFuture<Optional<Lease>> tryHold(String name) {
                return request(call(name, false), FOREVER, handle -> handle.map(Lease.class::cast));
            }

            @Override
            public CompletableFuture<Optional<Lease>> tryHold(String name, Duration timeout) {
                return request(call(name, true), checkTimeout(timeout), handle -> handle.map(Lease.class::cast));
            }
        };
    }

    @Override
    public CompletableFuture<Claim> claim(Collection<String> names) {
        return claim(names, true, FOREVER, handle -> (Claim) handle.orElseThrow());
    }

    @Override
    public CompletableFuture<Optional<Claim>> tryClaim(Collection<String> names) {
        return claim(names, false, FOREVER, handle -> handle.map(Claim.class::cast));
    }

    @Override
    public CompletableFuture<Optional<Claim>> tryClaim(Collection<String> names, Duration timeout) {
        return claim(names, true, checkTimeout(timeout), handle -> handle.map(Claim.class::cast));
    }

    private <T> CompletableFuture<T> claim(
            Collection<String> given, boolean waits, long timeout, Function<Optional<Handle>, T> outcome) {
        requireNonNull(given, "names is null").forEach(NodeLeases::checkName);
        if (given.isEmpty()) {
            throw new IllegalArgumentException("names is empty: must have at least one");
        }
        List<String> names = given.stream().distinct().sorted().toList();
        return request(new LockCall(names, 0, waits), timeout, outcome);
    }

    private <T> CompletableFuture<T> request(LockCall call, long timeout, Function<Optional<Handle>, T> outcome) {
        context.lifecycle().requireJoin();
        long id = driver.newId();
        AtomicBoolean opened = new AtomicBoolean();
        CompletableFuture<T> result = context.promises().make(failure -> {
            // A refused call must leave nothing in the loop's queue.
            if (opened.get()) {
                loop.command(() -> driver.release(id));
            }
        });
        if (result instanceof AwaitedFuture<T> awaited) {
            awaited.cancelWhenAbandoned(() -> loop.command(() -> driver.release(id)));
        }
        Requester requester = new Requester() {
            @Override
            public void onGranted(Handle handle) {
                T granted = outcome.apply(Optional.of(handle));
                context.promises().complete(result, granted);
                // The application may have completed the future itself, as completeOnTimeout does.
                result.thenAccept(delivered -> {
                    if (!granted.equals(delivered)) {
                        handle.release();
                    }
                });
            }

            @Override
            public void onTaken() {
                context.promises().complete(result, outcome.apply(Optional.empty()));
            }

            @Override
            public void onFailed(RuntimeException failure) {
                context.promises().fail(result, failure);
            }
        };
        long bytes = call.names().stream().mapToLong(String::length).sum();
        context.promises().post(result, bytes, () -> {
            opened.set(true);
            if (!result.isDone()) {
                if (call.waits() && timeout == FOREVER) {
                    driver.nested.onWaiting(call, result);
                }
                driver.request(id, call, requester);
                if (timeout != FOREVER) {
                    Runnable cancel = loop.schedule(() -> driver.giveUp(id), timeout);
                    result.whenComplete((value, failure) -> loop.command(cancel));
                }
            }
        });
        return result;
    }

    @Override
    public CompletableFuture<Void> resign() {
        CompletableFuture<Void> result = context.promises().make();
        loop.command(() -> resignAll().thenRun(() -> context.promises().complete(result, null)));
        return result;
    }

    private CompletableFuture<Void> resignAll() {
        return CompletableFuture.allOf(
                List.copyOf(contenders).stream().map(this::dismiss).toArray(CompletableFuture<?>[]::new));
    }

    @Override
    public Subscription onHolderChanged(String name, Consumer<Optional<Holder>> listener) {
        checkLease(name);
        HolderWatch watch = new HolderWatch(
                context, then -> driver.beginSurvey(name, then), requireNonNull(listener, "listener is null"));
        loop.command(watch::ask);
        return watch;
    }

    @Override
    public <Q, R> CompletableFuture<R> requestHolder(String name, RequestType<Q, R> type, Q payload) {
        requireNonNull(type, "type is null");
        requireNonNull(payload, "payload is null");
        checkLease(name);
        byte[] body;
        try {
            body = Encoding.ofMessage(type.request(), payload);
        } catch (RuntimeException e) {
            return CompletableFuture.failedFuture(e);
        }
        RequestType<byte[], R> encoded = new RequestType<>(type.name(), RequestType.RAW, type.reply(), type.timeout());
        // The payload waits here for the voters' answers.
        return context.promises()
                .admit(
                        CallLimiter.Kind.REQUEST,
                        body.length,
                        () -> requireHolder(name),
                        reason -> new OverloadedException(
                                context.name(), "request '" + type.name() + "' was not sent: " + reason))
                .thenCompose(holder -> context.request(holder.member(), encoded, body));
    }

    private CompletableFuture<Holder> requireHolder(String name) {
        return holder(name)
                .thenApply(holder ->
                        holder.orElseThrow(() -> new LeaseException("the lease '" + name + "' has no holder")));
    }

    @Override
    public CompletableFuture<Optional<Holder>> holder(String name) {
        checkLease(name);
        return survey(name, (status, result) -> {
            if (status.leases().isEmpty() && status.problem().isPresent()) {
                context.promises()
                        .fail(result, new LeaseException(status.problem().get()));
            } else {
                context.promises().complete(result, status.leases().stream().findFirst());
            }
        });
    }

    @Override
    public CompletableFuture<LeaseStatus> status() {
        return survey("", (status, result) -> context.promises().complete(result, status));
    }

    private <T> CompletableFuture<T> survey(String name, BiConsumer<LeaseStatus, CompletableFuture<T>> then) {
        context.lifecycle().beginJoin();
        CompletableFuture<T> result = context.promises().make();
        context.promises().post(result, 0, () -> driver.beginSurvey(name, status -> then.accept(status, result)));
        return result;
    }

    @Override
    public String group() {
        return voters.group();
    }

    @Override
    public List<String> voters() {
        return voters.names();
    }

    @Override
    public CompletableFuture<Void> ready() {
        context.lifecycle().beginJoin();
        CompletableFuture<Void> result = context.promises().make();
        loop.command(() -> loop.schedule(() -> completeWhenJoined(result), driver.nanosUntilVoting()));
        return result;
    }

    /** A voter that returns at a new address is of no use until the others have let it in. */
    private void completeWhenJoined(CompletableFuture<Void> ready) {
        context.lifecycle()
                .when(
                        () -> !(voters.names().contains(context.name())
                                && context.joining()
                                && voters.lackMajority(loop)),
                        () -> driver.whenListed(() -> context.promises().complete(ready, null)));
    }

    @Override
    public List<Holder> claims() {
        return table.holders();
    }

    @Override
    public List<Holder> claims(String name) {
        return table.holders(checkName(name));
    }

    @Override
    public Subscription onClaimsChanged(Runnable listener) {
        requireNonNull(listener, "listener is null");
        ListenerQueue<String> queue = new ListenerQueue<>(change -> listener.run(), 1, context.callbacks(), () -> {});
        listeners.add(queue);
        return () -> {
            listeners.remove(queue);
            queue.close();
        };
    }

    private void checkLease(String name) {
        checkName(name);
        if (voters.names().isEmpty()) {
            throw new IllegalStateException(
                    "no lease '" + name + "': " + Surveys.NO_VOTERS
                            + ": use withClaims() for every and lead, or tryClaim for a lock, if each side of a network partition may have a holder");
        }
    }

    private void checkPeriodicJob(String name, Duration period) {
        int bytes = name.getBytes(UTF_8).length;
        if (bytes > EntryId.MAX_KEY_BYTES) {
            throw new IllegalArgumentException(
                    "name has " + bytes + " bytes: a periodic job's name must have at most " + EntryId.MAX_KEY_BYTES);
        }
        if (requireNonNull(period, "period is null").toSeconds() < 1 || period.toDays() > MAX_DAYS) {
            throw new IllegalArgumentException("period is " + period + ": must be from 1 second to 100 years");
        }
        if (!context.members().self().capabilities().contains(Capability.STATE)) {
            throw new IllegalStateException(
                    "the job '" + name + "' needs shared state to record its runs, and this member's is switched off");
        }
    }

    private static long checkTimeout(Duration timeout) {
        if (requireNonNull(timeout, "timeout is null").isNegative() || timeout.isZero()) {
            throw new IllegalArgumentException("timeout is " + timeout + ": must be more than zero");
        }
        return timeout.toDays() > MAX_DAYS ? FOREVER : timeout.toNanos();
    }

    private static String checkName(String name) {
        Require.length("name", requireNonNull(name, "name is null"), MAX_NAME_BYTES);
        // Others would see another name, and so no conflict.
        if (!new String(name.getBytes(UTF_8), UTF_8).equals(name)) {
            throw new IllegalArgumentException("name has half of a surrogate pair: must be valid Unicode");
        }
        return name;
    }

    // ---- what the node calls

    /** On the loop: returns the receiver of this feature's frames. */
    public Links.Receiver receiver() {
        return driver.links();
    }

    @Override
    public void onTurnEnd() {
        // A voter's first term runs from the node's start, not from the first proposal.
        if (!starting) {
            starting = true;
            loop.command(driver::start);
        }
    }

    @Override
    public void examine(Checkup checkup) {
        checks.examine(checkup);
    }

    @Override
    public void onEvents(List<Event> events) {
        checks.compareLists(events);
        driver.onEvents(events);
    }

    @Override
    public Step begin(Stage stage, TimeLeft time) {
        if (stage == Stage.FINISH_WORK) {
            resignAll();
        } else if (stage == Stage.MOVE_PARTITIONS && !contenders.isEmpty()) {
            // Interrupts periodic jobs before the shutdown stops waiting, so that they can still save their progress.
            loop.schedule(() -> List.copyOf(contenders).forEach(Contender::onLost), time.nanos());
        }
        return Step.DONE;
    }

    @Override
    public boolean holdsLock() {
        return driver.holdsAny();
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        driver.addFigures(figures);
        jobOutcomes.addTo(figures);
        contenders.forEach(contender -> contender.addFigures(figures));
    }

    @Override
    public CompletableFuture<Void> stop() {
        driver.stop();
        return HandsOver.super.stop();
    }
}
