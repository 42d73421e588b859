package dev.hearsay.node.join;

import static java.util.Objects.requireNonNullElse;

import dev.hearsay.api.Lifecycle.Phase;
import dev.hearsay.core.Address;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.SeedAnswer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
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

    /** Outlasts the caches of DNS, which still list a deleted pod. Nothing answers at that pod's address either. */
    private static final long SILENT_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final Logger log = LoggerFactory.getLogger(ReadyNames.class);

    private final NodeLoop loop;
    private final NodeLifecycle lifecycle;
    private final Function<Seed, CompletableFuture<List<Address>>> resolver;
    private final SeedSources sources;
    private final Runnable onAnswer;

    /** By seed. */
    private final Map<String, Name> names = new TreeMap<>();

    private static final class Name {
        CompletableFuture<?> lookUp = CompletableFuture.completedFuture(null);

        /** The ready pods; null until the first look-up has ended. */
        @Nullable List<Address> ready;

        /** Since when the name has had no address beside this ready member; null if it had one at its last look-up. */
        @Nullable Long emptySince;

        /** Whether the last look-up has failed. A series of failures is logged once. */
        boolean failing;

        /** The last answer of SEED; null before the first. */
        @Nullable Set<Address> all;

        /** When each pod appeared that is younger than this member, and has neither answered nor refused a join. */
        final Map<Address, Long> silentSince = new LinkedHashMap<>();
    }

    ReadyNames(
            NodeLoop loop,
            NodeLifecycle lifecycle,
            Function<Seed, CompletableFuture<List<Address>>> resolver,
            SeedSources sources,
            Runnable onAnswer) {
        this.onAnswer = onAnswer;
        this.sources = sources;
        this.loop = loop;
        this.lifecycle = lifecycle;
        this.resolver = resolver;
    }

    /** Finds a seed's addresses. Its ready name is looked up beside that, and delays no join. */
    CompletableFuture<List<Address>> resolve(Seed seed) {
        Seed readyName = seed.readyName();
        if (readyName != null) {
            Name name = names.computeIfAbsent(seed.text(), _ -> new Name());
            CompletableFuture<Void> lookUp = new CompletableFuture<>();
            var _ = resolver.apply(readyName)
                    .whenComplete((ready, failure) -> loop.execute(() -> {
                        onLookUp(readyName, ready, failure);
                        lookUp.complete(null);
                        onAnswer.run();
                    }));
            var allPods = resolver.apply(new Seed(seed.text(), seed.host(), seed.port(), true))
                    .thenAccept(all -> loop.execute(() -> onAllPods(name, seed.text(), all)));
            name.lookUp = CompletableFuture.allOf(lookUp, allPods.exceptionally(_ -> null));
        }
        return resolver.apply(seed);
    }

    /** Returns whether DNS has answered that none of the seed's members is ready. */
    boolean listsNobody(String seed) {
        Name name = names.get(seed);
        return name != null && name.emptySince != null;
    }

    /** Returns whether the first look-up of a name is still under way. */
    boolean awaitsFirstAnswer() {
        return names.values().stream().anyMatch(name -> name.ready == null);
    }

    /** Completes when the look-ups that are under way have ended, and never fails. */
    CompletableFuture<Void> lookedUp() {
        return CompletableFuture.allOf(
                names.values().stream().map(name -> name.lookUp).toArray(CompletableFuture<?>[]::new));
    }

    /** Takes the outcomes of a round. A pod that refuses connections runs no member yet, and so waits for no data. */
    void onRound(List<SeedOutcome> outcomes) {
        Set<String> heard = new HashSet<>();
        outcomes.stream()
                .filter(each -> each.kind() != SeedAnswer.ABSENT || !each.tried())
                .forEach(each -> heard.add(each.key()));
        names.values().forEach(name -> name.silentSince.keySet().removeIf(pod -> heard.contains(pod.toString())));
    }

    /**
     * Returns the ready pods that are none of these members. A dual-stack pod counts in this member's family only.
     *
     * @param orSilent whether new pods count too that have been silent for long. They may wait behind a firewall
     */
    List<SeedOutcome> unmet(List<Member> met, boolean orSilent) {
        Map<Address, String> pods = new LinkedHashMap<>();
        for (Name name : names.values()) {
            name.silentSince.forEach((pod, since) -> {
                if (orSilent && loop.nanoTime() - since >= SILENT_NANOS) {
                    pods.put(pod, "a new pod that has never answered");
                }
            });
            requireNonNullElse(name.ready, List.<Address>of()).forEach(pod -> pods.put(pod, "listed as ready"));
        }
        pods.keySet()
                .removeIf(pod ->
                        pod.ipLength() != loop.snapshot().self().address().ipLength());
        for (int i = 0; i < met.size() && !pods.isEmpty(); i++) {
            pods.remove(met.get(i).address());
        }
        return pods.entrySet().stream()
                .map(pod -> SeedOutcome.unresolved(pod.getKey().toString(), pod.getValue())
                        .withKind(SeedAnswer.READY_UNMET))
                .toList();
    }

    void clear() {
        names.clear();
        loop.conditions().clear(ConditionKind.READY_NAME_EMPTY);
    }

    /** A failed look-up takes no ready pod back. But some resolvers always fail for an empty name, so a deletion does. */
    private void onAllPods(Name name, String seed, List<Address> all) {
        if (name.failing && name.ready != null) {
            name.ready = name.ready.stream().filter(all::contains).toList();
        }
        Set<Address> present = new HashSet<>(all);
        Set<Address> before = requireNonNullElse(name.all, present);
        name.all = present;
        name.silentSince.keySet().retainAll(present);
        all.stream().filter(pod -> !before.contains(pod)).forEach(pod -> name.silentSince.put(pod, loop.nanoTime()));
        sources.listReader.accept(seed, all);
    }

    private void onLookUp(Seed seed, @Nullable List<Address> ready, @Nullable Throwable failure) {
        Name name = names.get(seed.text());
        if (name == null) {
            // The seeds have been replaced.
            return;
        }
        long now = loop.nanoTime();
        Throwable cause = failure == null ? null : Promises.cause(failure);
        boolean empty = cause instanceof Seed.Unresolved unresolved && !unresolved.isLookupFailure();
        boolean failed = cause != null && !empty;
        if (!failed || name.ready == null) {
            name.ready = ready == null ? List.of() : ready;
        }
        if (cause != null && failed && !name.failing) {
            log.warn(
                    "member '{}' cannot tell which pods are ready, so a corrected rollout cannot start beside broken ones: {}. "
                            + "Repair DNS, or write the full name with a final dot after ready= in the seeds",
                    loop.snapshot().self().name(),
                    cause.getMessage());
        }
        name.failing = failed;
        long since = lifecycle.phase() == Phase.READY && name.emptySince != null ? name.emptySince : now;
        if (!empty && name.emptySince != null) {
            loop.conditions().clear(ConditionKind.READY_NAME_EMPTY);
        }
        name.emptySince = empty ? since : null;
        if (empty && now - since >= SUSPICIOUS_NANOS) {
            loop.conditions()
                    .raise(
                            ConditionKind.READY_NAME_EMPTY,
                            "the name '" + seed.host() + "' lists no ready member, although this member is ready. "
                                    + "A new member behind a firewall that rejects connections could start a second cluster",
                            "create that headless Service, or correct the name after ready= in the seeds");
        }
    }
}
