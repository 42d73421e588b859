package dev.hearsay.node.join;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.SeedSource;
import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.text.Durations;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls one seed source, one call at a time, and keeps its last answer. A call that ignores its interrupt is never
 * followed by a second one, so a frozen database holds one thread. On the loop.
 */
final class SourceCaller {
    /** As long as a silent seed takes. */
    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private static final Logger log = LoggerFactory.getLogger(SourceCaller.class);

    private final SeedSource source;
    private final String name;
    private final NodeLoop loop;
    private final SourceRunner runner;
    private final int port;
    private final Consumer<SourceCaller> onOutcome;
    private final BiConsumer<String, List<Address>> onCompleteList;
    private final OutsiderWatch split = new OutsiderWatch();
    private final CompletableFuture<Void> withdrawn = new CompletableFuture<>();

    /** Completes when the latest call has returned. */
    private CompletableFuture<Void> returned = CompletableFuture.completedFuture(null);

    /** Completes when it has returned or passed its deadline. */
    private CompletableFuture<Void> settled = returned;

    private Runnable interrupt = () -> {};
    private @Nullable List<Seed> answer;
    private String failure = "";
    private Map<String, String> renewals = Collections.emptyMap();

    SourceCaller(
            SeedSource source,
            NodeLoop loop,
            SourceRunner runner,
            int port,
            Consumer<SourceCaller> onOutcome,
            BiConsumer<String, List<Address>> onCompleteList) {
        this.onCompleteList = onCompleteList;
        this.source = source;
        this.name = source.toString();
        this.loop = loop;
        this.runner = runner;
        this.port = port;
        this.onOutcome = onOutcome;
    }

    SeedSource source() {
        return source;
    }

    String name() {
        return name;
    }

    /** Returns the last good answer, or null if there has been none. */
    @Nullable List<Seed> answer() {
        return answer;
    }

    /** Returns why the last call failed; empty if it did not. */
    String failure() {
        return failure;
    }

    /** Takes what the seeds of the last answer have said. */
    void onTried(List<SeedOutcome> outcomes) {
        if (failure.isEmpty()) {
            split.onRound(outcomes, renewals, loop.nanoTime());
            // Rounds may overlap, and a renewal must count only once.
            renewals = Collections.emptyMap();
            onOutcome.accept(this);
        }
    }

    /** Describes the members that stay listed and do not join. */
    List<String> outsiders() {
        return split.outsiders();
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
                    ? found.stream().map(SourceCaller::address).toList()
                    : null;
            return () -> {
                if (all != null && !settled.isDone()) {
                    onCompleteList.accept(name, all);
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
            interrupt();
            settle("no answer within " + Durations.text(DEADLINE));
        }
    }

    private void settle(String problem) {
        if (!settled.isDone()) {
            failure = problem;
            if (!problem.isEmpty()) {
                split.reset();
            }
            onOutcome.accept(this);
            settled.complete(null);
        }
    }

    /** Withdraws this member after the running call, which could announce it again. Completes on the loop, in time. */
    CompletableFuture<Void> withdraw() {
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

    void abandonWithdrawal() {
        interrupt();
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

    void interrupt() {
        interrupt.run();
    }

    private ClusterMember self() {
        return ApiConversion.toApi(loop.snapshot().self());
    }
}
