package dev.hearsay.node.topic;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BatchTest {
    @Test
    void theBodyHasPayloadsThenLengthsThenTheCount() {
        assertArrayEquals(
                new byte[] {7, 8, 9, 0, 2, 0, 0, 0, 1, 0, 3},
                Batch.of(List.of(new byte[] {7, 8}, new byte[0], new byte[] {9}))
                        .body());
    }

    @Seeded(1000)
    void payloadsSurviveAndADamagedBodyNeverThrows(RandomSeeds seeds) {
        for (long seed : seeds) {
            Random random = new Random(seed);
            List<byte[]> payloads = new ArrayList<>();
            for (int i = 2 + random.nextInt(10); i > 0; i--) {
                byte[] payload = new byte[random.nextInt(1 << random.nextInt(11))];
                random.nextBytes(payload);
                payloads.add(payload);
            }
            byte[] body = Batch.of(payloads).body();
            int from = random.nextInt(payloads.size());
            Batch rest = requireNonNull(Batch.decode(body)).from(from);
            List<byte[]> expected = payloads.subList(from, payloads.size());
            assertEquals(expected.stream().mapToLong(Batch::weight).sum(), rest.weight());
            for (int i = 0; i < expected.size(); i++) {
                assertArrayEquals(expected.get(i), rest.payload(i));
            }
            assertNull(Batch.decode(Arrays.copyOf(body, random.nextInt(6))));
            body[body.length - 3 - random.nextInt(2 * payloads.size())] ^= (byte) (1 << random.nextInt(8));
            assertNull(Batch.decode(body));
        }
    }

    @Test
    void aBodyBeyondTheMostWeightIsRefused() {
        assertNotNull(
                Batch.decode(Batch.of(Collections.nCopies(512, new byte[0])).body()));
        assertNull(Batch.decode(Batch.of(Collections.nCopies(513, new byte[0])).body()));
    }
}
