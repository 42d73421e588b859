package dev.hearsay.node.join;

import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.PendingJoins;
import dev.hearsay.node.runtime.SeedAnswer;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether a joining node may have its name, when the seed knows a live member of that name at another address.
 *
 * <p>The node asks that address. If the holder answers, there are two processes, and the join fails. If it is silent,
 * its host has probably vanished and this node replaces it. The other members probe the holder once they hear of this
 * node, and the join succeeds when the seed has declared it failed.
 *
 * <p>Serf's agents probe it no sooner than usual, and accept the new address only when they have forgotten the failed
 * member, about a minute later. On the loop.
 *
 * @param join joins through one address
 * @param over whether nobody waits any more
 * @param onVerdict gets the outcome of the join through the seed, failed if the name is taken
 * @param since when the seed has named the holder
 */
record NameHolderCheck(
        NodeLoop loop,
        BiConsumer<Address, Consumer<PendingJoins.Outcome>> join,
        BooleanSupplier over,
        Address seed,
        PendingJoins.Holder holder,
        Consumer<PendingJoins.Outcome> onVerdict,
        long since) {
    /** How long the others have to declare a silent holder failed. A guess, above the usual suspicion timeouts. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(60);

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(NameHolderCheck.class);

    /** Begins the check. */
    void look() {
        join.accept(holder.address(), answer -> {
            PendingJoins.Holder there = answer.holder();
            if (there != null && there.address().equals(holder.address()) && !there.displaced()) {
                refuse();
            } else {
                log.info(
                        "the name '{}' is that of a member at {}, which does not answer: waiting until the others have declared it failed",
                        name(),
                        holder.address());
                await();
            }
        });
    }

    private void await() {
        loop.schedule(
                () -> {
                    if (!over.getAsBoolean() && !loop.stopped()) {
                        join.accept(seed, this::heard);
                    }
                },
                BETWEEN_LOOKS.toNanos());
    }

    private void heard(PendingJoins.Outcome outcome) {
        if (outcome.holder() == null) {
            onVerdict.accept(outcome);
        } else if (loop.nanoTime() - since < MAX_WAIT.toNanos()) {
            await();
        } else {
            refuse();
        }
    }

    private void refuse() {
        String error = "name '" + name() + "' is already taken by the live member at " + holder.address();
        onVerdict.accept(new PendingJoins.Outcome(0, error, SeedAnswer.NAME_TAKEN, null, null));
    }

    private String name() {
        return loop.snapshot().self().name();
    }
}
