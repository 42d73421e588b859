package dev.hearsay.node.link;

import static dev.hearsay.node.Formats.assertBytes;

import org.junit.jupiter.api.Test;

class ChunkTypesTest {
    @Test
    void helloNamesTheOpenerAndThenTheAcceptor() {
        assertBytes("0002c3a9 6e31", ChunkTypes.hello("é", "n1"));
    }
}
