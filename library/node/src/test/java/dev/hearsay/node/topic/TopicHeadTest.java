package dev.hearsay.node.topic;

import static dev.hearsay.node.Formats.assertBytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TopicHeadTest {
    @Seeded(2000)
    void aHeadSurvivesAndADamagedOneNeverThrows(RandomSeeds seeds) {
        for (long seed : seeds) {
            Random random = new Random(seed);
            TopicHead.Type type = TopicHead.Type.values()[(int) (seed % TopicHead.Type.values().length)];
            long next = 2L + random.nextInt(1 << 30);
            StreamId stream = new StreamId("é".repeat(random.nextInt(20)), "n" + seed, random.nextLong());
            TopicHead head =
                    new TopicHead(type, stream, 1, next, type == TopicHead.Type.GRAFT ? next : next - 1, next / 2, 7);
            byte[] bytes = head.encode();
            assertEquals(head, TopicHead.decode(Arrays.copyOf(bytes, bytes.length + (int) (seed % 3))));
            assertNull(TopicHead.decode(Arrays.copyOf(bytes, random.nextInt(bytes.length))));
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            assertNotEquals(head, TopicHead.decode(bytes));
        }
    }

    @Test
    void headHasTheDocumentedBytesAndItsNamesAreUtf8() {
        byte[] bytes = new TopicHead(TopicHead.Type.GOSSIP, new StreamId("t", "n1", 5), 1, 4, 3, 2, 7).encode();
        assertBytes("04 000174 00026e31 .05 .01 .04 .03 .02 00000007", bytes);
        bytes[3] = -1;
        assertNull(TopicHead.decode(bytes));
    }
}
