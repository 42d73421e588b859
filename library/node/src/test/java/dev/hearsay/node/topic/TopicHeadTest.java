package dev.hearsay.node.topic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TopicHeadTest {
    @Test
    void aHeadSurvivesAndADamagedOneNeverThrows() {
        for (int seed = 0; seed < 2000; seed++) {
            Random random = new Random(seed);
            TopicHead.Type type = TopicHead.Type.values()[seed % TopicHead.Type.values().length];
            long next = 2L + random.nextInt(1 << 30);
            StreamId stream = new StreamId("é".repeat(random.nextInt(20)), "n" + seed, random.nextLong());
            TopicHead head =
                    new TopicHead(type, stream, 1, next, type == TopicHead.Type.GRAFT ? next : next - 1, next / 2, 7);
            byte[] bytes = head.encode();
            assertEquals(head, TopicHead.decode(Arrays.copyOf(bytes, bytes.length + seed % 3)));
            int ofEarlierReleases = bytes.length - Integer.BYTES;
            assertEquals(
                    new TopicHead(type, stream, 1, next, head.sequence(), head.detail(), 0),
                    TopicHead.decode(Arrays.copyOf(bytes, ofEarlierReleases)));
            assertNull(TopicHead.decode(Arrays.copyOf(bytes, random.nextInt(ofEarlierReleases))), "seed " + seed);
            bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            assertNotEquals(head, TopicHead.decode(bytes), "seed " + seed);
        }
    }
}
