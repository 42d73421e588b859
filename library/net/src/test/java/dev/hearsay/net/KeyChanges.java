package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.KeyChangeException;
import dev.hearsay.api.KeyResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

final class KeyChanges {
    private KeyChanges() {}

    /** Demands that a change of keys fails, and returns the members' answers. */
    static KeyResult failed(CompletableFuture<KeyResult> change) {
        Throwable cause = assertThrows(ExecutionException.class, () -> change.get(20, TimeUnit.SECONDS))
                .getCause();
        return assertInstanceOf(KeyChangeException.class, cause).result();
    }
}
