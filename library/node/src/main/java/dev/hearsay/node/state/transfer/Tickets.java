package dev.hearsay.node.state.transfer;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import dev.hearsay.core.state.merge.OwnShares;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.ReservedFacts;
import dev.hearsay.node.request.Requests;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries the tickets of {@link OwnShares} from processes that leave to processes that start. On the loop.
 *
 * <p>A leaver deposits its ticket with a member that stays, the keeper, which says so in a fact. A newcomer takes one ticket
 * from a keeper before it becomes ready.
 *
 * <p>A lost ticket costs memory, but a copied ticket loses counts. So tickets are never stored or gossiped, and a sender
 * forgets a ticket unless it is certain that the receiver has not kept it.
 */
public final class Tickets {
    private static final Logger log = LoggerFactory.getLogger(Tickets.class);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final RequestType<byte[], byte[]> DEPOSIT =
            RequestType.of("hearsay.ticket.deposit").withTimeout(TIMEOUT);
    private static final RequestType<byte[], byte[]> TAKE =
            RequestType.of("hearsay.ticket.take").withTimeout(TIMEOUT);

    private static final byte[] REFUSED = {0};
    private static final byte[] KEPT = {1};

    /** How long a start or a leave waits for tickets: a few round trips between continents. */
    private static final long PATIENCE_NANOS = 1_000_000_000;

    /** So many members are asked for a ticket, or to keep one. A guess. */
    private static final int MAX_ATTEMPTS = 8;

    /** A keeper refuses further tickets. A guess that covers scaling a cluster in to a hundredth. */
    private static final int MAX_KEPT = 128;

    private final FeatureContext context;
    private final SharedState core;
    private final Deque<long[]> kept = new ArrayDeque<>(0);
    private @Nullable CompletableFuture<Void> taking;
    private boolean announced;
    private boolean leaving;

    public Tickets(FeatureContext context, SharedState core) {
        this.context = context;
        this.core = core;
    }

    /** Registers a keeper's handlers. Any thread. */
    public static void answer(Requests requests, Supplier<Tickets> tickets) {
        requests.register(
                DEPOSIT,
                request -> CompletableFuture.completedFuture(
                        tickets.get().keep(TicketCodec.decode(request.payload())) ? KEPT : REFUSED));
        requests.register(
                TAKE,
                request -> CompletableFuture.completedFuture(
                        TicketCodec.encode(tickets.get().giveAway())));
    }

    // ---- a keeper

    private boolean keep(long[] ticket) {
        long shares =
                ticket.length + kept.stream().mapToLong(each -> each.length).sum();
        if (leaving
                || ticket.length == 0
                || kept.size() == MAX_KEPT
                || shares > context.setup().state().maxEntries()) {
            return false;
        }
        kept.add(ticket);
        context.loop().command(this::announce);
        return true;
    }

    private long[] giveAway() {
        context.loop().command(this::announce);
        return kept.isEmpty() ? new long[0] : kept.remove();
    }

    private void announce() {
        boolean keeps = !kept.isEmpty();
        if (leaving || keeps == announced) {
            return;
        }
        context.loop().turn((node, now, out) -> {
            try {
                core.write(new Write.Fact(ReservedFacts.TICKETS, keeps ? Bytes.EMPTY : null), now, out);
                announced = keeps;
            } catch (IllegalArgumentException | IllegalStateException e) {
                log.debug("member '{}' cannot announce its tickets until their next change", context.name(), e);
            }
        });
    }

    // ---- a newcomer

    /** Adopts a ticket if a member keeps one, and then runs the action. Call it when the state has been fetched. */
    public void take(Runnable then) {
        if (taking == null) {
            taking = new CompletableFuture<>();
            if (!kept.isEmpty()) {
                core.shares().adopt(giveAway());
            }
            takeFrom(
                    others().stream()
                            .filter(this::isKeeper)
                            .limit(MAX_ATTEMPTS)
                            .toList()
                            .iterator(),
                    taking);
        }
        var _ = limitWait(taking).thenRun(then);
    }

    private void takeFrom(Iterator<String> keepers, CompletableFuture<Void> done) {
        if (leaving || core.shares().hasTicket() || !keepers.hasNext()) {
            done.complete(null);
            return;
        }
        ask(keepers.next(), TAKE, new byte[0], (reply, failure) -> {
            if (failure == null) {
                core.shares().adopt(TicketCodec.decode(reply));
            }
            takeFrom(keepers, done);
        });
    }

    // ---- a leaver

    /** Deposits this process's ticket and those that it keeps. Call it after the last write. The result never fails. */
    public CompletableFuture<Void> depositAll() {
        leaving = true;
        long[] own = core.shares().release();
        if (own.length > 0) {
            kept.add(own);
        }
        List<String> members = kept.isEmpty() ? new ArrayList<>() : others();
        // Tickets are spread out, so that a newcomer finds one even while a keeper is leaving.
        members.sort(Comparator.comparing(this::isKeeper));
        List<CompletableFuture<Void>> deposits = new ArrayList<>();
        while (!kept.isEmpty() && !members.isEmpty()) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            deposits.add(done);
            deposit(
                    TicketCodec.encode(kept.remove()),
                    members.stream().limit(MAX_ATTEMPTS).toList().iterator(),
                    done);
            Collections.rotate(members, -1);
        }
        return limitWait(CompletableFuture.allOf(deposits.toArray(CompletableFuture<?>[]::new)));
    }

    private void deposit(byte[] ticket, Iterator<String> members, CompletableFuture<Void> done) {
        ask(members.next(), DEPOSIT, ticket, (reply, failure) -> {
            boolean refused = failure == null ? Arrays.equals(reply, REFUSED) : wasNotHandled(Promises.cause(failure));
            if (refused && members.hasNext()) {
                deposit(ticket, members, done);
            } else {
                done.complete(null);
            }
        });
    }

    private static boolean wasNotHandled(Throwable failure) {
        return failure instanceof NoHandlerException
                || failure instanceof OverloadedException
                || (failure instanceof MemberUnreachableException unreachable && !unreachable.sent());
    }

    // ---- both

    /**
     * Returns the members that can keep tickets. Each process begins elsewhere in the list. This is not the question of
     * {@code Presence}: a suspect counts as running there, but is a poor keeper.
     */
    private List<String> others() {
        List<String> names = new ArrayList<>();
        for (ClusterMember member : context.members().all()) {
            if (member.status() == Status.ALIVE
                    && !member.restarting()
                    && !member.name().equals(context.name())
                    && member.capabilities().contains(Capability.STATE)) {
                names.add(member.name());
            }
        }
        Collections.rotate(names, (int) (core.replica() >>> 1));
        return names;
    }

    private boolean isKeeper(String member) {
        return Views.fact(core.entries(), member, ReservedFacts.TICKETS, context.factMillis()) != null;
    }

    private void ask(
            String member,
            RequestType<byte[], byte[]> type,
            byte[] payload,
            BiConsumer<byte[], @Nullable Throwable> then) {
        context.whenDone(context.request(member, type, payload), then);
    }

    /** The requests go on after the wait, because a late ticket still serves the shares that are first used later. */
    private CompletableFuture<Void> limitWait(CompletableFuture<Void> done) {
        if (!done.isDone()) {
            context.loop().schedule(() -> done.complete(null), PATIENCE_NANOS);
        }
        return done;
    }
}
