package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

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
        List<Application> peers = livePeers();
        return writeWithOneCopy(1)
                .exceptionallyCompose(failure -> peers.stream().anyMatch(livePeers()::contains)
                        ? CompletableFuture.failedFuture(failure)
                        : CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> writeWithOneCopy(int count) {
        Map<String, String> values = writer.newValues(count);
        return byOne.putAll(values).thenRun(() -> ledger.onConfirmed(writer.machine(), values.keySet()));
    }

    /** Writes one batch after the other, until a write fails or the process ends. */
    void writeAtFullSpeed(int count, int batches) {
        if (batches > 0) {
            var unused = writeWithOneCopy(count).thenRun(() -> writeAtFullSpeed(count, batches - 1));
        }
    }

    /**
     * Writes a key, and then reads it at every serving replica. Where replicas can be apart, it reads only at those that the
     * writer has listed as live from the write's start to its end. Those replicas must also have saved the key.
     */
    CompletableFuture<Void> writeAndReadEverywhere() {
        boolean together = script.allowsNoDisruption();
        List<Application> peers = livePeers();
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

    private List<Application> livePeers() {
        return running.stream()
                .filter(other -> other != writer && other.isServing() && writer.lists(other))
                .toList();
    }
}
