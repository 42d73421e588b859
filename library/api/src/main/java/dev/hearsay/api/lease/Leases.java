package dev.hearsay.api.lease;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.RequestType;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Gives a name to one member at a time, under one of two rules.
 *
 * <ul>
 *   <li>A {@link Lease} <b>never has two holders</b>. It needs a majority of the voters that the member's builder names,
 *       so it may have none.
 *   <li>A {@link Claim} <b>has a holder on each side of a network partition</b>. It needs no setting, and asks all live
 *       members.
 * </ul>
 *
 * <pre>{@code
 * Leases leases = cluster.leases();
 * leases.every("report", Duration.ofHours(1), lease -> sendReport());
 * leases.lead("billing", lease -> {
 *     while (lease.isHeld()) bill(lease.token());
 * });
 * leases.tryClaim("task/17").join().ifPresent(claim -> { try (claim) { work(); } });
 * }</pre>
 *
 * <p>If a lease's {@code close()} returns normally, every later holder reads the writes to
 * {@linkplain dev.hearsay.api.State shared state} that completed under it, apart from per-member values and those of
 * {@code confirmedBy(0)}. A member's writes therefore wait for half of the voters while it holds a lease. Claims promise this
 * only among connected members. Shared state checks no token, so a paused holder's write, or one that has failed, can still
 * replace a later holder's value. Keep what must be unique in a database that checks the token.
 *
 * <p>Leases and claims have separate names. Neither is reentrant: a member that holds a name cannot take it again, so a
 * holder that calls {@link #hold} or {@link #claim(String) claim} for it waits for ever. The member logs such a wait after 10 s.
 *
 * <p>Callers that wait take turns, roughly in the order of their calls. A call that does not wait takes a free name ahead of
 * them. A claim that waits for one of its names does not keep the others from anybody, so it can be passed again and again.
 *
 * <p>Any thread may call any method, and none blocks, though a burst of thousands of calls can slow its caller.
 * Nothing may be null. A name has 1 to {@value #MAX_NAME_BYTES}
 * bytes of UTF-8, or the call throws {@link IllegalArgumentException}. The methods for leases throw
 * {@link IllegalStateException} if the member has no voters. Futures fail with {@link LeaseException} at a limit, and with
 * {@link IllegalStateException} when the member closes. A request is withdrawn if its future, or one that is chained to it, is
 * cancelled or times out first, or a {@code get} on it is interrupted. A {@code copy()} is exempt, and so is a future that only
 * waits for it, as that of {@code allOf}, or of a {@code thenCompose} whose function makes the request. Use a timed
 * {@code tryHold} there.
 */
public interface Leases {
    /** How long a vote for a lease lasts, and how long a voter abstains after its start, by default. */
    Duration TERM = Duration.ofSeconds(5);

    /** The most bytes in a name. */
    int MAX_NAME_BYTES = 1024;

    /** The most leases that one member holds or waits for. */
    int MAX_LEASES = 1_000;

    /** The most names that one member claims or waits for. */
    int MAX_CLAIMS = 10_000;

    /** Work that runs while its member holds a lease. */
    @FunctionalInterface
    interface Job {
        /** Works until it is done or interrupted, or until {@link Lease#isHeld} is false. */
        void run(Lease lease) throws Exception;
    }

    /** Takes leases with a chosen term. */
    interface WithTerm {
        /** See {@link Leases#lead}. */
        Cluster.Subscription lead(String name, Job job);

        /** See {@link Leases#every}. */
        Cluster.Subscription every(String name, Duration period, Job job);

        /** See {@link Leases#hold}. */
        CompletableFuture<Lease> hold(String name);

        /** See {@link Leases#tryHold(String)}. */
        CompletableFuture<Optional<Lease>> tryHold(String name);

        /** See {@link Leases#tryHold(String, Duration)}. */
        CompletableFuture<Optional<Lease>> tryHold(String name, Duration timeout);
    }

    /** Work that runs while its member holds a claim. */
    @FunctionalInterface
    interface ClaimJob {
        /** Works until it is done or interrupted, or until {@link Claim#isHeld} is false. */
        void run(Claim claim) throws Exception;
    }

    /**
     * Runs jobs under claims. <b>Each side of a network partition may run the job.</b> Any thread may call any method,
     * and none blocks.
     */
    interface WithClaims {
        /**
         * Like {@link Leases#lead}, under the claim of that name. When two leaders meet after a network partition, one
         * is interrupted.
         */
        Cluster.Subscription lead(String name, ClaimJob job);

        /**
         * Like {@link Leases#every}, under the claim of that name. Live members record the runs instead of the voters.
         *
         * @throws IllegalArgumentException if the period is not from 1 second to 100 years, or the name has more than 512 bytes
         * @throws IllegalStateException if this member runs without shared state
         */
        Cluster.Subscription every(String name, Duration period, ClaimJob job);
    }

    // ---- leases

    /**
     * Chooses another term than {@link #TERM}. A lease with a longer term outlasts longer cuts and pauses, and takes that
     * long to move when its holder dies. Contenders for one name may choose different terms.
     *
     * @throws IllegalArgumentException if it is below {@link #TERM}, or above the builder's {@code maxLeaseTerm}
     */
    WithTerm withTerm(Duration term);

    /**
     * Runs the job whenever this member gets the lease, on a thread of the application's executor. That thread is
     * interrupted when the lease ends. When the job returns or throws, the member releases the lease, and competes again
     * a second later. A member that is not {@linkplain dev.hearsay.api.ClusterMember#serving serving} stands back while a
     * serving one has made this call, and its job is then interrupted too.
     *
     * <p>Closing the subscription, or leaving the cluster, interrupts the job and releases the lease when it has returned.
     * The member renews the lease meanwhile. A graceful shutdown waits up to 30 s for the job. With a shutdown timeout,
     * it waits for about four fifths of that time instead. The default executor has 256 threads at most.
     * In virtual time a job may block only with {@code callbackThreads()}: otherwise use {@link #every} or {@link #hold}.
     */
    Cluster.Subscription lead(String name, Job job);

    /**
     * Runs the job once per period in the whole cluster, at one of the ready members that have made this call, and at a
     * {@linkplain dev.hearsay.api.ClusterMember#serving serving} one if there is any. The first run starts at once.
     * Later runs are due at intervals of one period, also across restarts, and never start while the previous
     * one holds the lease. A run that is late by 5 s or by half a period begins a new schedule, and a shorter delay does not
     * postpone the next run. Missed periods are not made up.
     *
     * <p>The job runs on the application's executor, under the lease of that name, and is interrupted if the lease is lost.
     * A run is recorded as a {@linkplain Cooldowns cooldown} before it starts, so a run that throws, crashes or is interrupted is
     * not repeated until the next period. Exceptions and interrupts are logged, and counted in {@code jobs_failed} and
     * {@code jobs_interrupted}. Without a majority of the voters, nothing runs.
     *
     * <p>Closing the subscription lets a run finish, and so does a graceful shutdown for about four fifths of its timeout.
     * The run is then interrupted. No thread waits between
     * runs, so this method also works in virtual time.
     *
     * @throws IllegalArgumentException if the period is not from 1 second to 100 years, or the name has more than 512 bytes
     * @throws IllegalStateException if this member names no voters, or runs without shared state
     */
    Cluster.Subscription every(String name, Duration period, Job job);

    /**
     * Closes all subscriptions of {@link #lead} and {@link #every}. Completes when their jobs have returned, however long that takes. Call it
     * before you close what the jobs use.
     */
    CompletableFuture<Void> resign();

    /**
     * Waits for the lease, for as long as it takes. It needs the builder's {@code voters}, unlike a {@link #claim(String) claim}.
     * The member renews it until it is closed.
     */
    CompletableFuture<Lease> hold(String name);

    /**
     * Takes the lease, or completes empty if it has a holder. A killed holder counts until its votes expire. Fails with a
     * {@link LeaseException} that says why if no majority has decided within 10 s, or if the shared state of earlier holders
     * has not arrived within another 14 s.
     */
    CompletableFuture<Optional<Lease>> tryHold(String name);

    /**
     * Waits for the lease. After the timeout it withdraws the request and completes empty, whether the lease has a holder
     * or a majority is missing.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    CompletableFuture<Optional<Lease>> tryHold(String name, Duration timeout);

    /**
     * Asks the voters who holds a lease. The answer may be out of date when it arrives. Fails with
     * {@link LeaseException} if no majority can tell.
     */
    CompletableFuture<Optional<Holder>> holder(String name);

    /**
     * Tells the listener who holds a lease, first as soon as that is known and then after each change, on the application's
     * executor. The member asks the voters each second, so it can miss a brief holder. It says nothing while no majority
     * can tell.
     */
    Cluster.Subscription onHolderChanged(String name, Consumer<Optional<Holder>> listener);

    /**
     * Sends a {@linkplain Cluster#request request} to the {@link #holder} of a lease, once. Fails with {@link LeaseException}
     * if there is none. The lease may move meanwhile, so the handler should check {@link Lease#isHeld}.
     */
    <Q, R> CompletableFuture<R> requestHolder(String name, RequestType<Q, R> type, Q payload);

    /** Asks the voters for their state and all leases. Takes a second at most, and also works without voters. */
    CompletableFuture<LeaseStatus> status();

    /** Returns the names of the voters in order, or an empty list. Immutable. */
    List<String> voters();

    /** Returns the name of this member's lease group in lower case; empty for the unnamed group. */
    String group();

    /**
     * Completes when this member can vote, the maximum term after its start, or at once if it is no voter. A rolling restart
     * that waits for this does not disturb the holders. A voter that sees no majority also awaits a join that is under way.
     * A voter with a new address waits up to a minute more, until the other voters list that address.
     */
    CompletableFuture<Void> ready();

    // ---- claims

    /**
     * Chooses claims for {@code lead} and {@code every}. Such jobs need neither voters nor stable member names, and keep running
     * when the cluster shrinks to one member. <b>Each side of a network partition may run the job.</b> All members must
     * make the same choice for a job, because a lease does not exclude a claim.
     */
    WithClaims withClaims();

    /** Claims one name; see {@link #tryClaim(Collection)}. */
    default CompletableFuture<Optional<Claim>> tryClaim(String name) {
        return tryClaim(Collections.singletonList(name));
    }

    /**
     * Claims all of the names or none, and completes empty if one is taken. A name that ends in {@code /} covers all names
     * that begin with it: while one member holds {@code src/}, no other gets {@code src/Main.java}. One member's own claims
     * may overlap in this way.
     *
     * <p>Every live member must agree, so the call waits for one that is not responding until it is declared failed. A
     * member that is still alone waits for a join that is under way. It fails with {@link LeaseException} after 30 s.
     * Members of Serf and of releases without claims are not asked.
     */
    CompletableFuture<Optional<Claim>> tryClaim(Collection<String> names);

    /** Waits for one name; see {@link #tryClaim(Collection, Duration)}. */
    default CompletableFuture<Optional<Claim>> tryClaim(String name, Duration timeout) {
        return tryClaim(Collections.singletonList(name), timeout);
    }

    /**
     * Waits until all of the names are free, and claims them. After the timeout it withdraws the request and completes empty.
     *
     * @throws IllegalArgumentException if the timeout is not positive
     */
    CompletableFuture<Optional<Claim>> tryClaim(Collection<String> names, Duration timeout);

    /** Waits until the name is free, for as long as it takes, and claims it; see {@link #tryClaim(Collection)}. */
    default CompletableFuture<Claim> claim(String name) {
        return claim(List.of(requireNonNull(name, "name is null")));
    }

    /** Waits until all of the names are free, for as long as it takes, and claims them. */
    CompletableFuture<Claim> claim(Collection<String> names);

    /**
     * Returns all claimed names in order, this member's included. The list is this member's copy: it follows the holders
     * within a round trip, also after a join. Immutable.
     */
    List<Holder> claims();

    /** Returns those of {@link #claims()} that exclude a name. */
    List<Holder> claims(String name);

    /**
     * Runs the listener on the application's executor after {@link #claims()} has changed. Changes merge while it is
     * busy.
     */
    Cluster.Subscription onClaimsChanged(Runnable listener);
}
