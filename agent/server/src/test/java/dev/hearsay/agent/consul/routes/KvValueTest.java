package dev.hearsay.agent.consul.routes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Bytes;
import org.junit.jupiter.api.Test;

class KvValueTest {
    @Test
    void aValueThatLooksAsIfItHadFlagsComesBackUnchanged() {
        KvValue lookalike = new KvValue(0, Bytes.adopt(new KvValue(7, Bytes.of("x")).encode()));
        assertEquals(lookalike, KvValue.decode(Bytes.adopt(lookalike.encode())));
    }
}
