package dev.hearsay.node.partition;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.core.Address;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Connects a {@link PartitionHandoff} to the node's requests, timers and application. Runs on the loop, unless stated otherwise. */
final class HandoffDriver implements HandoffOutbox {
    /** How long the last calls of {@code onRelease} may delay the end of a node: half of what {@code close()} waits. */
    private static final long LAST_RELEASES_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** How often the second half of a leave looks for handlers that nobody waits for. A guess. */
    private static final long INTERRUPT_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The first byte of a granted take's reply, in place of {@link Pieces#STATE}. */
    private static final int SIZE_ONLY = 3;

    /** A take that waits for {@code onRelease}. */
    private record Take(int allowance, int offset, CompletableFuture<byte[]> reply) {}

    final HandoffLog log;
    final Application application;

    private final FeatureContext context;
    private final HandoffSettings settings;
    private final NodePresence presence;
    private final HandoffRelays relays;
    private final PartitionHandoff machine;
    private final Map<Long, Take> takes = new HashMap<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** Completes with {@link #ended}, or earlier if the states are stranded. */
    private final CompletableFuture<Void> left = new CompletableFuture<>();

    private long lastTake;
    private boolean timedOut;
    private volatile int unsettled;

    HandoffDriver(FeatureContext context, HandoffSettings settings, PartitionMap map, NodePartitions node) {
        this.context = context;
        this.settings = settings;
        this.relays = new HandoffRelays(context);
        this.log = new HandoffLog(context, settings, node);
        this.application = new Application(context, settings, log, this::onLoadEnded);
        this.machine = new PartitionHandoff(context.name(), settings, Routes.limits(context), map, now(), this);
        this.presence = context.feature(NodePresence.class);
        var _ = ended.thenRun(presence.onEnded(
                member -> context.loop().execute(() -> input(() -> machine.onGone(member)))));
    }

    private HandoffClock.Time now() {
        return new HandoffClock.Time(context.loop().nanoTime(), context.poolMillis());
    }

    private InventoryCodec codec() {
        return new InventoryCodec(context.loop().nanoTime());
    }

    private void input(Runnable input) {
        machine.beforeInput(now());
        input.run();
        machine.afterInput();
        unsettled = machine.unsettled();
    }

    // ---- inputs

    /** See {@link PartitionHandoff#unsettled}. Any thread. */
    int unsettled() {
        return settings.withoutData() ? 0 : unsettled;
    }

    boolean isLoaded(int partition) {
        return machine.holds(partition) && application.isLoaded(partition);
    }

    private void onLoadEnded(int partition) {
        input(() -> machine.onLoadEnded(partition));
    }

    void onPause(long nanos) {
        input(() -> machine.onPause(nanos));
    }

    void onAlone(boolean alone) {
        input(() -> machine.onAlone(alone));
    }

    /** Takes the place of a closed handoff with the same name, which may not have finished. */
    void succeed(HandoffDriver earlier) {
        earlier.input(() -> {
            if (machine.succeed(earlier.machine)) {
                application.succeed(earlier.application);
                application.partitions().forEach(this::release);
            }
        });
    }

    void follow(PartitionMap map, Arrival.Stage stage) {
        if (context.members().self().restarting()) {
            stop();
        }
        boolean retagged = context.members().isRetagged();
        input(() -> machine.follow(map, context.members().all(), stage, retagged));
    }

    CompletableFuture<byte[]> onInventory(Request<byte[]> request) {
        Inventory asked = codec().decode(request.payload());
        if (context.isNameTaken()) {
            // The asker takes this process for the name's holder, and would acquire that member's partitions.
            return CompletableFuture.failedFuture(new Refusal("name_taken", "another member has this name"));
        }
        relays.set(asked.sender(), request.from());
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        input(() -> reply.complete(codec().encode(machine.onInventory(asked.sender(), asked))));
        return reply;
    }

    CompletableFuture<byte[]> onTake(Request<byte[]> request) {
        Inventory wanted = codec().decode(request.payload());
        CompletableFuture<byte[]> reply = new CompletableFuture<>();
        long number = ++lastTake;
        takes.put(number, new Take(wanted.allowance(), wanted.offset(), reply));
        input(() -> {
            if (!machine.onTake(number, wanted.sender(), wanted)) {
                takes.remove(number);
                reply.complete(new byte[0]);
            }
        });
        return reply;
    }

    CompletableFuture<byte[]> onRequest(Request<byte[]> request) {
        KeyCall call = KeyCall.decode(request.payload());
        int partition = machine.map().partition(call.key());
        KeyCall.Handler<?, ?> handler = settings.handlers().get(call.name());
        boolean nested = handler != null && handler.isNested(call);
        if (!machine.holds(partition) && !(nested && application.awaitsEarlierHandlers(partition))) {
            input(() -> machine.hurry(partition));
            application.hurry(partition);
            return CompletableFuture.completedFuture(KeyCall.Outcome.ELSEWHERE.reply(
                    machine.likelyHolder(partition).orElse("")));
        }
        return handler == null
                ? CompletableFuture.completedFuture(KeyCall.Outcome.NO_HANDLER.reply(""))
                : application.serve(partition, call.key(), request, () -> handler.handle(call, partition, request));
    }

    boolean hasExplicitTimeout() {
        return settings.explicitLeaveTimeout() != null;
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    /**
     * Completes when others have this node's partitions and {@code onRelease} has returned, or when the time is up.
     *
     * @param budgetNanos when the shutdown expects to call {@link #timeOut}. A pause of the process can postpone that
     * @param mayStrand whether states without an heir stay until {@link #discardWithoutHeir}
     */
    CompletableFuture<Void> leave(long budgetNanos, boolean mayStrand) {
        if (timedOut) {
            return CompletableFuture.completedFuture(null);
        }
        boolean limited = settings.limitsLeave(budgetNanos);
        long nanos = limited ? settings.leaveTimeout().toNanos() : budgetNanos;
        application.beginLeave();
        // A handler that starts between two takes delays the next releases, so handlers get only half of the time.
        Runnable cancel = context.loop().schedule(this::redirectRequests, Math.min(nanos, budgetNanos) / 2);
        var _ = ended.thenRun(cancel);
        input(() -> {
            machine.leave(mayStrand && !settings.withoutData());
            if (limited) {
                machine.timeOutIn(nanos);
            }
        });
        CompletableFuture<Void> end = mayStrand ? left : ended;
        return limited ? await(end, nanos + Math.min(nanos / 2, LAST_RELEASES_NANOS)) : end.copy();
    }

    private void redirectRequests() {
        if (hasHeir()) {
            application.refuseRequests();
            interruptAbandonedHandlers();
        }
    }

    private void interruptAbandonedHandlers() {
        if (!ended.isDone() && !context.loop().stopped()) {
            application.interruptAbandonedHandlers();
            context.loop().schedule(this::interruptAbandonedHandlers, INTERRUPT_POLL_NANOS);
        }
    }

    private boolean hasHeir() {
        return machine.map().members().stream().anyMatch(member -> !member.equals(context.name()));
    }

    /** Ends a leave as its timeout does. */
    void timeOut() {
        input(machine::timeOut);
        timedOut = !isStranded();
    }

    boolean isStranded() {
        return machine.isStranded();
    }

    /** Discards the stranded states, unless a member has entered the map. */
    void discardWithoutHeir() {
        if (isStranded()) {
            input(machine::discardWithoutHeir);
        }
    }

    /** Discards the stranded states that are still here. */
    void abandonStranded() {
        if (isStranded()) {
            input(() -> machine.stop(Discard.LEAVE_TIMEOUT));
        }
    }

    /** Ends all work at once, instead of serving each partition until its next owner takes it. */
    void releaseAll() {
        input(machine::releaseAll);
    }

    /** Like {@link #leave}, but the work ends at once. */
    CompletableFuture<Void> close() {
        releaseAll();
        discardWithoutHeir();
        return leave(Long.MAX_VALUE, false);
    }

    void stop() {
        input(() -> machine.stop(Discard.STOPPED));
    }

    /** The node has stopped. Completes when the last {@code onRelease} has returned, or after a few seconds. */
    CompletableFuture<Void> onNodeStopped(long budgetNanos) {
        stop();
        return await(ended, Math.min(budgetNanos, LAST_RELEASES_NANOS));
    }

    private CompletableFuture<Void> await(CompletableFuture<Void> end, long nanos) {
        CompletableFuture<Void> over = end.copy();
        Runnable giveUp = () -> {
            log.releasesOverdue(application.partitions().size(), nanos);
            over.complete(null);
        };
        return over.isDone() ? over : over.thenRun(context.loop().schedule(giveUp, nanos));
    }

    // ---- outputs

    /** Makes an input of an outcome. It runs as a task of its own, because a future would swallow what it throws. */
    private <T> void inputAfter(CompletableFuture<T> future, Consumer<T> onValue, Consumer<Throwable> onFailure) {
        var _ = future.whenComplete((value, failure) -> context.loop()
                .execute(() -> input(
                        failure == null
                                ? () -> onValue.accept(value)
                                : () -> onFailure.accept(Promises.cause(failure)))));
    }

    @Override
    public void ask(Question question, Inventory inventory) {
        inputAfter(
                relays.request(question.member(), Routes.INVENTORY + settings.name(), () -> codec().encode(inventory))
                        .thenApply(reply -> codec().decode(reply)),
                answer -> machine.onAnswer(question, answer),
                failure -> {
                    if (Routes.absent(failure)) {
                        machine.onNoHandler(question);
                    } else {
                        machine.onUnanswered(question, String.valueOf(failure.getMessage()));
                    }
                });
    }

    @Override
    public void take(Transfers.Transfer transfer, Inventory wanted) {
        Consumer<Throwable> onFailure = failure -> machine.onNotTaken(transfer, String.valueOf(failure.getMessage()));
        if (wanted.allowance() > Pieces.MAX_WHOLE_BYTES) {
            inputAfter(
                    Pieces.fetch(wanted.allowance(), offset -> sendTake(transfer, wanted.withOffset(offset))),
                    state -> {
                        if (state.length == 0) {
                            machine.onNotTaken(transfer, null);
                        } else {
                            machine.onTaken(transfer, state);
                        }
                    },
                    onFailure);
            return;
        }
        inputAfter(
                sendTake(transfer, wanted),
                reply -> {
                    if (reply.length == 0) {
                        machine.onNotTaken(transfer, null);
                    } else if (reply[0] == Pieces.STATE) {
                        machine.onTaken(transfer, Arrays.copyOfRange(reply, 1, reply.length));
                    } else if (announcedSize(reply) > transfer.allowance()) {
                        machine.onTooLarge(transfer, announcedSize(reply));
                    } else {
                        machine.onNotTaken(transfer, transfer.copy.member() + " has sent a malformed reply");
                    }
                },
                onFailure);
    }

    private CompletableFuture<byte[]> sendTake(Transfers.Transfer transfer, Inventory wanted) {
        return relays.request(transfer.copy.member(), Routes.TAKE + settings.name(), () -> codec().encode(wanted));
    }

    private static int announcedSize(byte[] reply) {
        BinaryReader in = new BinaryReader("the reply", reply);
        return in.u8() == SIZE_ONLY && in.remaining() >= Integer.BYTES ? in.i32() : 0;
    }

    @Override
    public void dial(String member) {
        presence.dial(member, 0);
    }

    @Override
    public void compareMembers(String member) {
        context.links().compareMembers(relays.nextHop(member));
    }

    @Override
    public void contact(Address address) {
        context.loop().command(() -> {
            if (context.members().self().status() == ClusterMember.Status.ALIVE) {
                context.loop().rejoin(address, true, outcome -> {});
            }
        });
    }

    @Override
    public void give(long request, byte[] state, boolean repeated) {
        Take take = requireNonNull(takes.remove(request));
        byte[] grant = grant(state, take);
        // The later pieces go in the turn of the first.
        if (repeated && take.offset <= 0) {
            Routes.sendInTurn(context, grant.length, () -> take.reply.complete(grant));
        } else {
            take.reply.complete(grant);
        }
    }

    private static byte[] grant(byte[] state, Take take) {
        if (take.offset != Inventory.WHOLE) {
            return Pieces.reply(state, take.offset);
        }
        if (state.length > take.allowance) {
            return new BinaryWriter().u8(SIZE_ONLY).i32(state.length).toArray();
        }
        return BinaryWriter.tagged(Pieces.STATE, state);
    }

    @Override
    public void acquire(int partition, List<byte[]> states) {
        application.acquire(partition, states);
    }

    @Override
    public void release(int partition) {
        Consumer<byte[]> onReleased = state -> {
            application.onReleased(partition);
            machine.onReleased(partition, state);
        };
        inputAfter(application.release(partition, hasHeir()), onReleased, failure -> onReleased.accept(Slot.NO_STATE));
    }

    @Override
    public void discarded(int partition, byte[] state, Discard why) {
        if (state.length > 0) {
            log.discarded(partition, why);
        }
    }

    @Override
    public void failedOver(String member) {
        log.failedOver(member);
    }

    @Override
    public void stalled(String obstacle) {
        log.stalled(obstacle);
    }

    @Override
    public void absentOwners(List<String> members, PartitionMap map) {
        log.absentOwners(members, map);
    }

    @Override
    public void stranded() {
        unsettled = machine.unsettled();
        left.complete(null);
    }

    @Override
    public void ended() {
        unsettled = 0;
        log.flush();
        ended.complete(null);
        left.complete(null);
    }

    @Override
    public void schedule(Timer timer) {
        context.loop()
                .schedule(
                        () -> input(() -> machine.onTimer(timer)),
                        Math.max(0, timer.at() - context.loop().nanoTime()));
    }
}
