package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The confirmed writes of one process, and the customer who reads each of them at the other replicas. */
final class ConfirmedWrites {
    private final Application writer;
    private final Script script;
    private final Ledger ledger;
    private final Collection<Application> running;
    private final State.SharedMap<String> byOne;
    private final State.SharedMap<String> byAll;

    /** @param running a live view of all processes */
    ConfirmedWrites(Application writer, State state, Script script, Ledger ledger, Collection<Application> running) {
        this.writer = writer;
        this.script = script;
        this.ledger = ledger;
        this.running = running;
        this.byOne = state.confirmedBy(1).map(Application.NAME, Codec.TEXT);
        this.byAll = state.confirmedByAll().map(Application.NAME, Codec.TEXT);
    }

    /** Writes keys that must survive their writer. A failure counts only if another replica could have confirmed. */
    CompletableFuture<Void> writeWithOneCopy() {
        BooleanSupplier owesCopy = writer.expectCopy();
        return writeWithOneCopy(1)
                .exceptionallyCompose(failure -> owesCopy.getAsBoolean()
                        ? CompletableFuture.failedFuture(failure)
                        : CompletableFuture.completedFuture(null));
    }

    CompletableFuture<Void> writeWithOneCopy(int count) {
        Map<String, String> values = writer.newValues(count);
        return byOne.putAll(values).thenRun(() -> {
            ledger.onWritten(writer.machine(), values.keySet());
            ledger.onCopied(writer.machine(), values.keySet());
        });
    }

    /**
     * Writes a key, and then reads it at every serving replica. Where replicas can be apart, it reads only at those that the
     * writer has listed as live from the write's start to its end. Those replicas must also have saved the key.
     */
    CompletableFuture<Void> writeAndReadEverywhere() {
        boolean together = script.allowsNoDisruption();
        List<Application> peers = writer.livePeers();
        Map<String, String> values = writer.newValues(1, writer.nextSize());
        return byAll.putAll(values).thenRun(() -> {
            ledger.onWritten(writer.machine(), values.keySet());
            for (Application reader : running) {
                boolean wasAsked = peers.contains(reader) && writer.lists(reader);
                if (reader.isServing() && (together || wasAsked)) {
                    values.keySet().forEach(key -> ledger.verifyRead(reader.machine(), key, reader.has(key)));
                }
                if (reader.isServing() && wasAsked) {
                    ledger.verifySaved(reader.machine(), values.keySet());
                }
            }
        });
    }
}
