package dev.hearsay.learning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class HeldVersionsTest {
    private final Tensors twoPieces = Samples.constant(1);
    private final Layout layout = new Layout(twoPieces.header);
    private long now;
    private final HeldVersions versions = new HeldVersions(() -> now);

    private void post(long id) {
        versions.post(new HeldVersions.Version(id, 1, 1, Stage.TRAINING, twoPieces, layout, false));
    }

    private byte read(long version, int index) {
        return versions.answer(Pull.ofFile("m").at(version, index))[0];
    }

    @Test
    void aReplacedVersionStaysExactlyUntilItsTransfersEnd() {
        post(1);
        read(Pull.ANY, 0);
        read(Pull.ANY, 0);
        post(2);
        post(3);
        assertEquals(Piece.CONTENT, read(1, 1));
        assertEquals(1, versions.replacedCount());
        assertEquals(Piece.CONTENT, read(1, 1));
        assertEquals(0, versions.replacedCount());
        assertEquals(Piece.REPLACED, read(1, 1));
    }

    @Test
    void readersThatVanishHoldLittleMemoryAndNotForEver() {
        for (int id = 1; id <= 10; id++) {
            post(id);
            read(Pull.ANY, 0);
        }
        assertEquals(HeldVersions.MAX_REPLACED, versions.replacedCount());
        now += HeldVersions.MAX_IDLE.toNanos() + 1;
        post(11);
        assertEquals(0, versions.replacedCount());
    }

    @Test
    void aPieceBeyondTheModelIsRefused() {
        post(1);
        assertThrows(IllegalArgumentException.class, () -> read(1, 2));
        assertThrows(IllegalArgumentException.class, () -> read(1, -1));
    }

    @Test
    void aSlowReaderKeepsItsVersionHoweverOftenTheTrainerPosts() {
        for (int id = 1; id <= 200; id++) {
            now += 100_000_000;
            post(id);
            read(Pull.ANY, 0);
        }
        assertEquals(Piece.CONTENT, read(1, 1));
    }
}
