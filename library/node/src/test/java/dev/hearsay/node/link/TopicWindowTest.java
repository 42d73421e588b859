package dev.hearsay.node.link;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class TopicWindowTest {
    private final TopicWindow window = new TopicWindow();

    @Test
    void a_window_that_has_never_yielded_limits_nothing() {
        for (int piece = 0; piece < 5000; piece++) {
            writePiece();
        }
        assertFalse(window.isFull());
        assertEquals(Frame.PIECE_BYTES, window.pieceBytes());
    }

    @Test
    void a_yielding_window_holds_two_small_pieces_and_recovers_with_prompt_answers() {
        writePiece();
        window.onAnswer(true);
        assertEquals(8 << 10, window.pieceBytes());
        writePiece();
        assertFalse(window.isFull());
        writePiece();
        assertTrue(window.isFull());

        for (int answer = 0; answer < 20; answer++) {
            window.onAnswer(false);
            writePiece();
        }
        assertEquals(Frame.PIECE_BYTES, window.pieceBytes());
    }

    private void writePiece() {
        window.onWritten(window.pieceBytes());
        assertTrue(window.needsPing());
        window.onPing();
    }
}
