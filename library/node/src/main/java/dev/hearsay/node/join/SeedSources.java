package dev.hearsay.node.join;

import dev.hearsay.api.SeedSource;
import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** A node's seed sources, and the conditions that follow from their answers. On the loop, unless stated otherwise. */
final class SeedSources {
    private final NodeLoop loop;
    private final SourceRunner runner;
    private final int port;
    private final AtomicLong failures = new AtomicLong();
    private final List<SourceCaller> withdrawing = new ArrayList<>();
    private volatile List<SourceCaller> callers = List.of();
    private volatile BiConsumer<String, List<Address>> listReader = (list, addresses) -> {};

    SeedSources(NodeLoop loop, SourceRunner runner, int port) {
        this.loop = loop;
        this.runner = runner;
        this.port = port;
    }

    /** Any thread. */
    List<SourceCaller> callers() {
        return callers;
    }

    /** Uses these sources, and withdraws from the others. Completes on the loop, within their timeouts. */
    CompletableFuture<Void> replace(List<SeedSource> sources) {
        if (sources.isEmpty() && callers.isEmpty()) {
            // Most members have no source, and need not load the classes below at their start.
            return CompletableFuture.completedFuture(null);
        }
        List<SourceCaller> dropped = callers.stream()
                .filter(caller -> !sources.contains(caller.source()))
                .toList();
        callers = sources.stream().distinct().map(this::callerOf).toList();
        withdrawing.addAll(dropped);
        if (!dropped.isEmpty()) {
            report();
        }
        return CompletableFuture.allOf(dropped.stream()
                .map(caller -> caller.withdraw().thenRun(() -> withdrawing.remove(caller)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Any thread. */
    void readCompleteLists(BiConsumer<String, List<Address>> reader) {
        listReader = reader;
    }

    void onCompleteList(String list, List<Address> addresses) {
        listReader.accept(list, addresses);
    }

    /** The node has stopped. */
    void stop() {
        callers.forEach(SourceCaller::interrupt);
        List.copyOf(withdrawing).forEach(SourceCaller::abandonWithdrawal);
    }

    private SourceCaller callerOf(SeedSource source) {
        return callers.stream()
                .filter(caller -> caller.source().equals(source))
                .findFirst()
                .orElseGet(() -> new SourceCaller(source, loop, runner, port, this::onOutcome, this::onCompleteList));
    }

    private void onOutcome(SourceCaller caller) {
        if (!caller.failure().isEmpty()) {
            failures.incrementAndGet();
        }
        report();
    }

    private void report() {
        reportFailures();
        reportSplit();
    }

    private void reportSplit() {
        String detail = callers.stream()
                .filter(caller -> !caller.outsiders().isEmpty())
                .map(caller ->
                        caller.name() + " lists members that do not join: " + String.join(", ", caller.outsiders()))
                .collect(Collectors.joining("; "));
        if (detail.isEmpty()) {
            loop.conditions().clear(ConditionKind.POOL_SPLIT);
        } else {
            loop.conditions()
                    .raise(
                            ConditionKind.POOL_SPLIT,
                            detail,
                            "let each member advertise an address that the others reach. Give separate applications each its own label (hearsay.label), and remove members that are gone from the source");
        }
    }

    private void reportFailures() {
        String detail = callers.stream()
                .filter(caller -> !caller.failure().isEmpty())
                .map(caller -> "gets no seeds from " + caller.name() + " (" + caller.failure() + ")")
                .collect(Collectors.joining(", and "));
        if (detail.isEmpty()) {
            loop.conditions().clear(ConditionKind.SEED_SOURCE_FAILING);
        } else {
            loop.conditions()
                    .raise(
                            ConditionKind.SEED_SOURCE_FAILING,
                            detail,
                            "repair the source. The member keeps asking, and members that have met are not affected");
        }
    }

    /** Any thread. */
    void addFigures(Map<String, Object> figures) {
        if (!callers.isEmpty()) {
            figures.put("hearsay.seed_source_failures", failures.get());
        }
    }
}
