package dev.hearsay.node.join;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.SeedSource;
import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's seed sources, and the conditions that follow from their answers. On the loop, unless stated otherwise. */
final class SeedSources {
    /** As long as a silent seed takes. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(SeedSources.class);

    private final NodeLoop loop;
    private final SourceRunner runner;
    private final int port;
    private final AtomicLong failures = new AtomicLong();
    private final List<Caller> withdrawing = new ArrayList<>();
    private volatile List<Caller> callers = List.of();

    /** Gets the name and all addresses of each complete list. Any thread may set it. */
    volatile BiConsumer<String, List<Address>> listReader = (list, addresses) -> {};

    SeedSources(NodeLoop loop, SourceRunner runner, int port) {
        this.loop = loop;
        this.runner = runner;
        this.port = port;
    }

    /** Any thread. */
    List<Caller> callers() {
        return callers;
    }

    /** Uses these sources, and withdraws from the others. Completes on the loop, within their timeouts. */
    CompletableFuture<Void> replace(List<SeedSource> sources) {
        if (sources.isEmpty() && callers.isEmpty()) {
            // Most members have no source, and need not load the classes below at their start.
            return CompletableFuture.completedFuture(null);
        }
        List<Caller> dropped =
                callers.stream().filter(each -> !sources.contains(each.source)).toList();
        callers = sources.stream().distinct().map(this::callerOf).toList();
        withdrawing.addAll(dropped);
        if (!dropped.isEmpty()) {
            report();
        }
        return CompletableFuture.allOf(dropped.stream()
                .map(caller -> caller.withdraw().thenRun(() -> withdrawing.remove(caller)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** The node has stopped. */
    void stop() {
        callers.forEach(caller -> caller.interrupt.run());
        List.copyOf(withdrawing).forEach(Caller::abandonWithdrawal);
    }

    private Caller callerOf(SeedSource source) {
        return callers.stream()
                .filter(caller -> caller.source.equals(source))
                .findFirst()
                .orElseGet(() -> new Caller(source));
    }

    private void report() {
        report(
                ConditionKind.SEED_SOURCE_FAILING,
                callers.stream()
                        .filter(each -> !each.failure.isEmpty())
                        .map(each -> "gets no seeds from " + each.name + " (" + each.failure + ")")
                        .collect(Collectors.joining(", and ")),
                "repair the source. The member keeps asking, and members that have met are not affected");
        report(
                ConditionKind.POOL_SPLIT,
                callers.stream()
                        .filter(each -> !each.split.outsiders().isEmpty())
                        .map(each -> each.name + " lists members that do not join: "
                                + String.join(", ", each.split.outsiders()))
                        .collect(Collectors.joining("; ")),
                "let each member advertise an address that the others reach. Give separate applications each its own label (hearsay.label), and remove members that are gone from the source");
    }

    private void report(ConditionKind kind, String detail, String remedy) {
        if (detail.isEmpty()) {
            loop.conditions().clear(kind);
        } else {
            loop.conditions().raise(kind, detail, remedy);
        }
    }

    /** Any thread. */
    void addFigures(Map<String, Object> figures) {
        if (!callers.isEmpty()) {
            figures.put("hearsay.seed_source_failures", failures.get());
        }
    }

    /**
     * Calls one seed source, one call at a time, and keeps its last answer. A call that ignores its interrupt is never
     * followed by a second one, so a frozen database holds one thread.
     */
    final class Caller {
        final SeedSource source;
        final String name;
        private final OutsiderWatch split = new OutsiderWatch();
        private final CompletableFuture<Void> withdrawn = new CompletableFuture<>();

        /** Completes when the latest call has returned. */
        private CompletableFuture<Void> returned = CompletableFuture.completedFuture(null);

        /** Completes when it has returned or passed its deadline. */
        private CompletableFuture<Void> settled = returned;

        private Runnable interrupt = () -> {};
        private Map<String, String> renewals = Collections.emptyMap();

        /** The last good answer; null if there has been none. */
        @Nullable List<Seed> answer;

        /** Why the last call failed; empty if it did not. */
        String failure = "";

        private Caller(SeedSource source) {
            this.source = source;
            this.name = source.toString();
        }

        /** Takes what the seeds of the last answer have said. */
        void onTried(List<SeedOutcome> outcomes) {
            if (failure.isEmpty()) {
                split.onRound(outcomes, renewals, loop.nanoTime());
                // Rounds may overlap, and a renewal must count only once.
                renewals = Collections.emptyMap();
                report();
            }
        }

        /** Calls the source, unless a call is running. Completes on the loop, by that call's deadline. */
        CompletableFuture<Void> refresh() {
            if (returned.isDone()) {
                returned = new CompletableFuture<>();
                settled = new CompletableFuture<>();
                ClusterMember self = self();
                Runnable cancelDeadline = loop.schedule(this::onDeadline, DEADLINE.toNanos());
                interrupt = runner.start(() -> {
                    Runnable outcome = call(self);
                    loop.command(() -> {
                        cancelDeadline.run();
                        outcome.run();
                        returned.complete(null);
                    });
                });
            }
            return settled;
        }

        /** Blocks, away from the loop. Returns the action that records the outcome on the loop. */
        private Runnable call(ClusterMember self) {
            try {
                List<Seed> found = Seed.parse(requireNonNull(source.seeds(self), "it has returned null"), port);
                Map<String, String> renewed = new TreeMap<>(source.renewals());
                List<Address> all = source.isComplete()
                        ? found.stream().map(Caller::address).toList()
                        : null;
                return () -> {
                    if (all != null && !settled.isDone()) {
                        listReader.accept(name, all);
                    }
                    answer = found;
                    renewals = renewed;
                    settle("");
                };
            } catch (Exception | Error e) {
                String message = e.getMessage();
                return () -> settle(message == null || message.isBlank() ? e.toString() : message);
            }
        }

        private static Address address(Seed seed) {
            byte[] ip = seed.literal();
            if (ip == null) {
                throw new IllegalArgumentException(
                        "seed '" + seed.text() + "' is a name: a complete source must return IP addresses");
            }
            return Address.of(ip, seed.port());
        }

        private void onDeadline() {
            if (!loop.stopped()) {
                interrupt.run();
                settle("no answer within " + Durations.text(DEADLINE));
            }
        }

        private void settle(String problem) {
            if (!settled.isDone()) {
                failure = problem;
                if (!problem.isEmpty()) {
                    failures.incrementAndGet();
                    split.reset();
                }
                report();
                settled.complete(null);
            }
        }

        /** Withdraws this member after the running call, which could announce it again. Completes on the loop, in time. */
        private CompletableFuture<Void> withdraw() {
            ClusterMember self = self();
            var _ = returned.thenRun(() -> interrupt = runner.start(() -> {
                try {
                    source.withdraw(self);
                    loop.command(() -> withdrawn.complete(null));
                } catch (Exception e) {
                    loop.command(() -> stayListed(e.toString()));
                }
            }));
            loop.schedule(this::abandonWithdrawal, source.withdrawalTimeout().toNanos());
            return withdrawn;
        }

        private void abandonWithdrawal() {
            interrupt.run();
            stayListed("it has not answered in time");
        }

        private void stayListed(String reason) {
            if (!withdrawn.isDone()) {
                log.warn(
                        "member '{}' stays listed in {} ({}), which can delay the start of other members by minutes. Delete its entry there",
                        self().name(),
                        name,
                        reason);
                withdrawn.complete(null);
            }
        }

        private ClusterMember self() {
            return ApiConversion.toApi(loop.snapshot().self());
        }
    }
}
