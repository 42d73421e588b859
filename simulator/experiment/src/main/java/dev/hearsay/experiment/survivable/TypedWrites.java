package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.StateView;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The writes of one process to counters, sets, registers and keys with a time to live. Each write has a name that a reader can
 * recover from the state, so the ledger treats it like a map's key. An addition is one digit of its counter.
 */
final class TypedWrites {
    /** A digit has two bits, so that an addition that counts twice shows. */
    private static final int PER_COLLECTION = 31;

    private static final String ADDITION = "addition ";
    private static final Duration OUTLASTS_RUN = Duration.ofDays(1);

    /** Ends before the ledger is next compared. */
    private static final Duration BRIEF = Duration.ofSeconds(5);

    private final Application writer;
    private final State state;
    private final Ledger ledger;
    private final State.SharedSet<String> set;
    private final State.SharedMap<String> sessions;

    TypedWrites(Application writer, State state, Ledger ledger) {
        this.writer = writer;
        this.state = state;
        this.ledger = ledger;
        this.set = state.set("elements", Codec.TEXT);
        this.sessions = state.map("sessions", Codec.TEXT);
    }

    /** Makes one write of each kind. */
    CompletableFuture<Void> write() {
        int round = ledger.nextRound();
        int collection = round / PER_COLLECTION;
        String element = "element " + round;
        String session = "session " + round;
        String update = "update " + round;
        String removed = "removed element " + round;
        String expired = "expired key " + round;
        return CompletableFuture.allOf(
                stays(ADDITION + round, counter(collection).add(1L << shift(round))),
                stays(element, set.add(element)),
                stays(session, sessions.put(session, "", OUTLASTS_RUN)),
                stays(update, register(collection).update(values -> merge(values, update))),
                goes(removed, set.add(removed).thenCompose(done -> set.remove(removed))),
                goes(expired, sessions.put(expired, "").thenCompose(done -> sessions.put(expired, "", BRIEF))));
    }

    private CompletableFuture<Void> stays(String name, CompletableFuture<?> write) {
        return withCopy(name, write).thenRun(() -> ledger.onTypedWrite(name));
    }

    private CompletableFuture<Void> goes(String name, CompletableFuture<?> write) {
        return withCopy(name, write).thenRun(() -> ledger.onRemoved(name, writer::isStopping, writer.machine()));
    }

    private CompletableFuture<Void> withCopy(String name, CompletableFuture<?> write) {
        BooleanSupplier owesCopy = writer.expectCopy();
        return write.thenRun(() -> {
            if (owesCopy.getAsBoolean()) {
                ledger.onCopied(writer.machine(), List.of(name));
            }
        });
    }

    private static String merge(List<String> values, String update) {
        return Stream.concat(updates(values), Stream.of(update)).distinct().collect(Collectors.joining(","));
    }

    private static Stream<String> updates(List<String> values) {
        return values.stream().flatMap(value -> Stream.of(value.split(",")));
    }

    /** Returns the names of the writes that this process has. */
    Set<String> names(StateView view) {
        Set<String> names = new LinkedHashSet<>(texts(view.set("elements")));
        names.addAll(view.map("sessions").keySet());
        for (int round = 0; round < ledger.rounds(); round++) {
            int collection = round / PER_COLLECTION;
            long digit = view.counter("additions " + collection) >>> shift(round) & 3;
            if (digit == 1) {
                names.add(ADDITION + round);
            } else if (digit > 1) {
                ledger.fail(writer.machine(), "an addition counts more than once: " + ADDITION + round);
            }
            if (round % PER_COLLECTION == 0) {
                updates(texts(view.register("updates " + collection))).forEach(names::add);
            }
        }
        return names;
    }

    private static List<String> texts(List<byte[]> values) {
        return values.stream().map(Codec.TEXT::decode).toList();
    }

    private static int shift(int round) {
        return 2 * (round % PER_COLLECTION);
    }

    private State.SharedCounter counter(int collection) {
        return state.counter("additions " + collection);
    }

    private State.SharedRegister<String> register(int collection) {
        return state.register("updates " + collection, Codec.TEXT);
    }
}
