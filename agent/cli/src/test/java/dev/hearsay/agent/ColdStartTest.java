package dev.hearsay.agent;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three real agents are killed, and start again three hours later in random order, up to two of them on empty disks. No key is lost, and
 * none comes back. {@code -Dhearsay.coldStarts=50} runs longer, {@code -Dhearsay.seed} differently, and {@code -Dhearsay.jar} another build.
 */
@Tag("slow")
class ColdStartTest {
    private static final int STARTS = Integer.getInteger("hearsay.coldStarts", 2);
    private static final long SEED = Long.getLong("hearsay.seed", 1);
    private static final String JAR = System.getProperty("hearsay.jar", StorePool.THIS_BUILD);
    private static final int HOURS_OFF = 3;

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS) // For long runs. Each wait has its own bound.
    void nothingIsLost(@TempDir Path folder) throws Exception {
        Random random = new Random(SEED);
        try (StorePool pool = new StorePool(folder, "127.0.88.")) {
            for (int start = 0; start <= STARTS; start++) {
                List<Integer> order = new ArrayList<>(List.of(1, 2, 3));
                Collections.shuffle(order, random);
                List<Integer> empty = new ArrayList<>(order);
                // Every run begins with the worst case: two empty members meet before the only store returns.
                if (start > 1) {
                    Collections.shuffle(empty, random);
                }
                empty = empty.subList(0, start > 1 ? random.nextInt(3) : 2);
                String when = "seed " + SEED + ", start " + start + " in the order " + order + ", empty disks " + empty;
                System.out.println(when);
                for (int member : empty) {
                    pool.emptyDisk(member);
                }
                for (int member : order) {
                    pool.start(member, JAR, (STARTS - start) * HOURS_OFF);
                    pool.put(member, start + "-" + member);
                    if (member == order.get(1)) {
                        pool.awaitComparisons();
                    }
                }
                pool.awaitAllKeys(when);
                pool.delete(
                        order.get(0), pool.keys().get(random.nextInt(pool.keys().size())));
                pool.awaitAllKeys(when + ", after a deletion");
                pool.killAll();
            }
        }
    }
}
