package dev.hearsay.node.partition;

import static dev.hearsay.node.Formats.acceptedCuts;
import static dev.hearsay.node.Formats.assertBytes;
import static dev.hearsay.node.Formats.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class KeyCallTest {
    private static final String CALL = "0002c3a9 00016e 0708";

    @Test
    void payloadIsTheRestOfTheCall() {
        assertBytes(CALL, new KeyCall("é", "n", bytes("0708")).encode());
        assertBytes(CALL, KeyCall.decode(bytes(CALL)).encode());
        assertEquals(List.of(7, 8), acceptedCuts(bytes(CALL), KeyCall::decode));
    }

    @Test
    void replyBeginsWithItsOutcome() {
        assertBytes("00 6e31", KeyCall.Outcome.ELSEWHERE.reply("n1"));
        assertBytes("03", KeyCall.Outcome.FAILED.reply(""));
    }
}
