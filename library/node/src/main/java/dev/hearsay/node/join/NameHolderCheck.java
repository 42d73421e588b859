package dev.hearsay.node.join;

import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.PendingJoins;
import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A seed that knows a live member of this node's name at another address. Either there are two, or its host has vanished and this
 * node takes its place, with a new address. So the holder is asked: if it answers, the name is taken. If it is silent, so it will be to
 * the others, who have it looked at since they have heard of this node; the join waits until they have given it up.
 *
 * <p>Serf's agents look at it no sooner than at others, and believe the new address only when they have forgotten the dead member, about a
 * minute later. The seed counts as joined as soon as it takes the holder for dead.
 */
final class NameHolderCheck {
    /** How long the others have to give a silent holder up. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(60);

    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(1);

    private static final Logger log = LoggerFactory.getLogger(NameHolderCheck.class);

    private final NodeLoop loop;
    private final BiConsumer<Address, Consumer<PendingJoins.Outcome>> join;
    private final BooleanSupplier over;
    private final Address seed;
    private final PendingJoins.Holder holder;
    private final Consumer<PendingJoins.Outcome> onVerdict;
    private final long since;

    /**
     * A name to be looked at; {@link #look} begins. On the loop.
     *
     * @param join joins through one address
     * @param over whether nobody waits any more
     * @param onVerdict gets the outcome of the join through the seed, failed if the name is taken
     */
    NameHolderCheck(
            NodeLoop loop,
            BiConsumer<Address, Consumer<PendingJoins.Outcome>> join,
            BooleanSupplier over,
            Address seed,
            PendingJoins.Holder holder,
            Consumer<PendingJoins.Outcome> onVerdict) {
        this.loop = loop;
        this.join = join;
        this.over = over;
        this.seed = seed;
        this.holder = holder;
        this.onVerdict = onVerdict;
        this.since = loop.nanoTime();
    }

    void look() {
        join.accept(holder.address(), answer -> {
            PendingJoins.Holder there = answer.holder();
            if (there != null && there.address().equals(holder.address()) && !there.displaced()) {
                refuse();
            } else {
                log.info(
                        "the name '{}' is that of a member at {}, which does not answer: waiting until the others have"
                                + " given it up",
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
        onVerdict.accept(PendingJoins.Outcome.failed(
                "name '" + name() + "' is already taken by the live member at " + holder.address()));
    }

    private String name() {
        return loop.snapshot().self().name();
    }
}
