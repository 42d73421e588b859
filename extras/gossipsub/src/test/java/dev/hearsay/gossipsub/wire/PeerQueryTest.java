package dev.hearsay.gossipsub.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Rpc;
import java.io.IOException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes that peers of other releases send and read. */
class PeerQueryTest {
    private static final String QUESTION = "070a050801120174";
    private static final String ANSWER = "111a0f220d0a017412080a03000161120172";

    @Test
    void questionAndAnswerKeepTheirBytes() throws IOException {
        List<Rpc.Prune> offers = List.of(
                new Rpc.Prune("t", List.of(new Rpc.PeerInfo(PeerId.fromBytes(bytes("000161")), Bytes.of("r"))), 0));

        assertEquals(QUESTION, PeerQuery.question(List.of("t")).hex());
        assertEquals(ANSWER, PeerQuery.answer(offers).hex());
        assertEquals(List.of("t"), PeerQuery.readQuestion(bytes(QUESTION)));
        assertEquals(offers, PeerQuery.readAnswer(bytes(ANSWER)));
    }

    @Test
    void longQuestionIsCutAndIncompleteOneIsRefused() throws IOException {
        assertEquals(
                PeerQuery.MAX_TOPICS,
                PeerQuery.readQuestion(PeerQuery.question(Collections.nCopies(100, "t")))
                        .size());
        assertThrows(WireException.class, () -> PeerQuery.readQuestion(bytes("070a05")));
    }

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }
}
