package dev.hearsay.node.link;

import static dev.hearsay.node.Formats.assertBytes;

import org.junit.jupiter.api.Test;

class ChunksTest {
    @Test
    void helloNamesTheOpenerAndThenTheAcceptor() {
        assertBytes("0002c3a9 6e31", Chunks.hello("é", "n1"));
    }
}
