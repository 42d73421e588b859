package dev.hearsay.agent.consul.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import org.junit.jupiter.api.Test;

class UnsentAnswersTest {
    @Test
    void aSharedAnswerCountsOnceUntilItsLastSenderIsDone() {
        UnsentAnswers unsent = new UnsentAnswers();
        Reply shared = unsent.add(Reply.raw(new byte[UnsentAnswers.MAX_BYTES]));
        Reply other = Reply.raw(new byte[10_000]);
        assertSame(shared, unsent.add(shared));
        unsent.remove(shared);
        assertEquals(429, unsent.add(other).status());
        assertEquals(200, unsent.add(Reply.text(200, "true")).status());
        unsent.remove(shared);
        assertSame(other, unsent.add(other));
    }
}
