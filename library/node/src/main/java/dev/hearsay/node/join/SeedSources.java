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
        report(
                ConditionKind.SEED_SOURCE_FAILING,
                callers.stream()
                        .filter(each -> !each.failure().isEmpty())
                        .map(each -> "gets no seeds from " + each.name() + " (" + each.failure() + ")")
                        .collect(Collectors.joining(", and ")),
                "repair the source. The member keeps asking, and members that have met are not affected");
        report(
                ConditionKind.POOL_SPLIT,
                callers.stream()
                        .filter(each -> !each.outsiders().isEmpty())
                        .map(each ->
                                each.name() + " lists members that do not join: " + String.join(", ", each.outsiders()))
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
}
