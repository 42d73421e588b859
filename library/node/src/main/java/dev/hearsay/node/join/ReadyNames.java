package dev.hearsay.node.join;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.core.Address;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the names in seeds of the form {@code ready=NAME/SEED}. A pod with a broken image refuses connections, and so does
 * a firewall in front of a healthy pod. The platform knows the difference, because only the healthy pod passes its
 * readiness probe. So a pod that NAME lists shows that a cluster runs. SEED lists every pod, ready or not, so its answers
 * are complete lists. On the loop.
 */
final class ReadyNames {
    /** A name that lists nobody for so long beside a ready member is probably wrong. It outlasts an application's start. */
    private static final long SUSPICIOUS_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final Logger log = LoggerFactory.getLogger(ReadyNames.class);

    private final NodeLoop loop;
    private final NodeLifecycle lifecycle;
    private final Function<Seed, CompletableFuture<List<Address>>> resolver;
    private final BiConsumer<String, List<Address>> onCompleteList;
    private final Runnable onAnswer;

    /** The last look-up of each seed's name. */
    private final Map<String, CompletableFuture<Void>> lookUps = new TreeMap<>();

    /** The ready pods of each seed, from the end of its first look-up on. */
    private final Map<String, List<Address>> listed = new TreeMap<>();

    /** The seeds whose name had no address at its last look-up, and since when that has been so beside this ready member. */
    private final Map<String, Long> emptySince = new TreeMap<>();

    /** The seeds whose name's last look-up has failed. A series of failures is logged once. */
    private final Set<String> failing = new HashSet<>();

    ReadyNames(
            NodeLoop loop,
            NodeLifecycle lifecycle,
            Function<Seed, CompletableFuture<List<Address>>> resolver,
            BiConsumer<String, List<Address>> onCompleteList,
            Runnable onAnswer) {
        this.onAnswer = onAnswer;
        this.onCompleteList = onCompleteList;
        this.loop = loop;
        this.lifecycle = lifecycle;
        this.resolver = resolver;
    }

    /** Finds a seed's addresses. Its ready name is looked up beside that, and delays no join. */
    CompletableFuture<List<Address>> resolve(Seed seed) {
        Seed name = seed.readyName();
        if (name != null) {
            CompletableFuture<Void> lookUp = new CompletableFuture<>();
            lookUps.put(seed.text(), lookUp);
            var _ = resolver.apply(name)
                    .whenComplete((ready, failure) -> loop.execute(() -> {
                        onLookUp(name, ready, failure);
                        lookUp.complete(null);
                        onAnswer.run();
                    }));
            var _ = resolver.apply(new Seed(seed.text(), seed.host(), seed.port(), true))
                    .thenAccept(all -> loop.execute(() -> onAllPods(seed.text(), all)));
        }
        return resolver.apply(seed);
    }

    /** Returns whether DNS has answered that none of the seed's members is ready. */
    boolean listsNobody(String seed) {
        return emptySince.containsKey(seed);
    }

    /** Returns whether the first look-up of a name is still under way. */
    boolean awaitsFirstAnswer() {
        return !listed.keySet().containsAll(lookUps.keySet());
    }

    /** Completes on the loop when the look-ups that are under way have ended, and never fails. */
    CompletableFuture<Void> lookedUp() {
        return CompletableFuture.allOf(lookUps.values().toArray(CompletableFuture<?>[]::new));
    }

    /** Returns the ready pods that are none of these members. A dual-stack pod counts in this member's family only. */
    List<SeedOutcome> unmet(List<Member> met) {
        Set<Address> pods = new LinkedHashSet<>();
        listed.values().forEach(pods::addAll);
        pods.removeIf(pod -> pod.ipLength() != loop.snapshot().self().address().ipLength());
        for (int i = 0; i < met.size() && !pods.isEmpty(); i++) {
            pods.remove(met.get(i).address());
        }
        return pods.stream()
                .map(pod -> SeedOutcome.unresolved(pod.toString(), "listed as ready")
                        .withKind(SeedAnswer.READY_UNMET))
                .toList();
    }

    void clear() {
        lookUps.clear();
        listed.clear();
        emptySince.clear();
        failing.clear();
        loop.conditions().clear(ConditionKind.READY_NAME_EMPTY);
    }

    /** A failed look-up takes no ready pod back. But some resolvers always fail for an empty name, so a deletion does. */
    private void onAllPods(String seed, List<Address> all) {
        if (failing.contains(seed)) {
            listed.computeIfPresent(
                    seed, (_, ready) -> ready.stream().filter(all::contains).toList());
        }
        onCompleteList.accept(seed, all);
    }

    private void onLookUp(Seed name, @Nullable List<Address> ready, @Nullable Throwable failure) {
        if (!lookUps.containsKey(name.text())) {
            // The seeds have been replaced.
            return;
        }
        long now = loop.nanoTime();
        Throwable cause = failure == null ? null : Promises.cause(failure);
        boolean empty = cause instanceof Seed.Unresolved unresolved && !unresolved.isLookupFailure();
        listed.putIfAbsent(name.text(), List.of());
        if (cause == null || empty) {
            listed.put(name.text(), ready == null ? List.of() : ready);
            failing.remove(name.text());
        } else if (failing.add(name.text())) {
            log.warn(
                    "member '{}' cannot tell which pods are ready, so a corrected rollout cannot start beside broken ones: {}. "
                            + "Repair DNS, or write the full name with a final dot after ready= in the seeds",
                    loop.snapshot().self().name(),
                    cause.getMessage());
        }
        if (!empty) {
            if (emptySince.remove(name.text()) != null) {
                loop.conditions().clear(ConditionKind.READY_NAME_EMPTY);
            }
        } else if (lifecycle.phase() != Phase.READY) {
            emptySince.put(name.text(), now);
        } else if (now - emptySince.computeIfAbsent(name.text(), first -> now) >= SUSPICIOUS_NANOS) {
            loop.conditions()
                    .raise(
                            ConditionKind.READY_NAME_EMPTY,
                            "the name '" + name.host() + "' lists no ready member, although this member is ready. "
                                    + "A new member behind a firewall that rejects connections could start a second cluster",
                            "create that headless Service, or correct the name after ready= in the seeds");
        }
    }
}
