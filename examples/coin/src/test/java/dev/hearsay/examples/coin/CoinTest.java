package dev.hearsay.examples.coin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CoinTest {
    @Test
    void theStoryEndsWithOneChainOnSockets() {
        try (Story story = new Story(new Coin.Sockets(), line -> {})) {
            story.tell();
            assertEquals(
                    1,
                    story.nodes.stream()
                            .map(node -> node.chain.tip())
                            .distinct()
                            .count());
            assertEquals(3, story.nodes.get(Story.NODES).chain.height());
        }
    }
}
