package dev.hearsay.node.join;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.JoinResult;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.Address;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;

/** A node's joins: single ones ({@link JoinRun}), and the standing search ({@link RetryJoin}). Any thread. */
public final class Joins {
    private final NodeSetup setup;
    private final NodeLoop loop;
    private final Promises promises;
    private final Function<Seed, CompletableFuture<List<Address>>> resolver;
    private final RetryJoin search;
    private final Queue<CompletableFuture<JoinResult>> single = new ConcurrentLinkedQueue<>();

    /** The resolver finds a seed's addresses, or fails with {@link Seed.Unresolved}. */
    public Joins(
            NodeSetup setup,
            NodeLoop loop,
            Promises promises,
            Function<Seed, CompletableFuture<List<Address>>> resolver) {
        this.setup = setup;
        this.loop = loop;
        this.promises = promises;
        this.resolver = resolver;
        this.search = new RetryJoin(setup, loop, resolver, promises::run);
    }

    /** See {@link dev.hearsay.api.Cluster#join(Collection, boolean)}. */
    public CompletableFuture<JoinResult> join(Collection<String> seeds, boolean replay) {
        return join(seeds, replay, false);
    }

    /** Joins through the addresses of former members, if they still belong to this cluster. */
    public CompletableFuture<JoinResult> rejoin(Collection<String> addresses) {
        return join(addresses, true, true);
    }

    private CompletableFuture<JoinResult> join(Collection<String> seeds, boolean replay, boolean former) {
        requireNonNull(seeds, "seeds is null").forEach(seed -> requireNonNull(seed, "one of the seeds is null"));
        List<Seed> parsed = Seed.parse(seeds, setup.port());
        CompletableFuture<JoinResult> result = promises.make();
        JoinRun run = new JoinRun(loop, setup, parsed, replay, done -> promises.complete(result, done));
        if (former) {
            run.requireOwnCluster();
        }
        var unused = result.whenComplete((done, failure) -> {
            if (failure != null) {
                loop.execute(run::abandon);
            }
        });
        single.removeIf(CompletableFuture::isDone);
        single.add(result);
        loop.command(() -> run.start(resolver));
        return result;
    }

    /** See {@link dev.hearsay.api.Cluster#seeds}. */
    public void seeds(Seeds seeds) {
        loop.command(search.begin(requireNonNull(seeds, "seeds is null")));
    }

    /** Returns whether the node may not have met the cluster yet. */
    public boolean underWay() {
        return search.inFirstRound() || single.stream().anyMatch(join -> !join.isDone());
    }

    /** On the loop: the members may have changed. */
    public void onChange() {
        search.onChange();
    }
}
