package dev.hearsay.spring.rolling;

import static dev.hearsay.spring.rolling.CounterApplication.FAULTS;
import static dev.hearsay.spring.rolling.CounterApplication.PARTITIONS;
import static dev.hearsay.spring.rolling.CounterApplication.SERVICE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.service.ServiceInstance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Five Spring processes with partitions, a topic and a cache are replaced two at a time, under load. {@code
 * -Drolling.restarts=20} replaces each of them 20 times. With {@code -Drolling.from=CLASS_PATH}, the first five run the jars
 * of an earlier release. A failed run keeps the logs in its folder.
 */
@Tag("slow")
class RollingRestartsTest {
    private static final int RESTARTS = Integer.getInteger("rolling.restarts", 1);
    private static final List<List<Integer>> BATCHES = List.of(List.of(0, 1), List.of(2, 3), List.of(4));
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final Cluster observer =
            Hearsay.builder().name("observer").bind("127.0.0.1", 0).start();
    private final Process[] processes = new Process[5];
    private final String[] names = new String[5];

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            if (process != null) {
                process.destroyForcibly().waitFor();
            }
        }
        observer.close();
    }

    @Test
    @Timeout(value = 2, unit = TimeUnit.HOURS) // Each step has a bound of its own.
    void no_partition_is_doubled_no_state_is_lost_and_all_maps_are_right() throws Exception {
        Launcher launcher = new Launcher(folder, RESTARTS > 1);
        start(launcher, List.of(0, 1, 2, 3, 4), 0);
        patiently().until(() -> Files.exists(folder.resolve("answered")));
        for (int restart = 1; restart <= RESTARTS; restart++) {
            for (List<Integer> batch : BATCHES) {
                // Process.destroy would close the input, too.
                batch.forEach(slot -> processes[slot].toHandle().destroy());
                patiently().until(() -> batch.stream().noneMatch(slot -> processes[slot].isAlive()));
                start(launcher, batch, restart);
            }
            awaitRightMaps(List.of());
        }

        Stream.of(names).forEach(name -> ask(name, "finish"));
        awaitRightMaps(Stream.of(names).sorted().toList());
        patiently().untilAsserted(() -> {
            for (String name : names) {
                assertThat(ask(name, "cached")).as("cache of " + name).isEqualTo(saved().toString());
            }
        });
        long answered = Files.size(folder.resolve("answered"));
        assertThat(saved().stream().mapToLong(count -> count).sum()).isGreaterThanOrEqualTo(answered);
        assertThat(lines(FAULTS)).isEmpty();
        System.out.println(RESTARTS + " rolling restarts: " + answered + " requests answered, failed: "
                + lines("failed").stream()
                        .collect(Collectors.groupingBy(line -> line.replaceAll("\\d+", "N"), Collectors.counting())));
    }

    /** Some processes keep their name, as in a StatefulSet. The others get a new one, as in a Deployment. */
    private void start(Launcher launcher, List<Integer> slots, int restart) throws IOException {
        String seeds = observer.members().stream()
                .filter(member -> member.status().live())
                .map(member -> "127.0.0.1:" + member.address().getPort())
                .collect(Collectors.joining(","));
        for (int slot : slots) {
            names[slot] = SERVICE + "-" + slot + (slot % 2 == 0 ? "" : "-" + restart);
            processes[slot] =
                    launcher.start(names[slot], seeds, restart == 0 ? System.getProperty("rolling.from", "") : "");
        }
        patiently().untilAsserted(() -> {
            assertThat(observer.services().instances(SERVICE))
                    .map(ServiceInstance::member)
                    .containsExactlyInAnyOrder(names);
            slots.forEach(slot -> ask(names[slot], "view"));
        });
    }

    /** The expected map is computed afresh from the five names. */
    private void awaitRightMaps(List<String> finished) throws IOException {
        patiently().untilAsserted(() -> {
            PartitionMap map = PartitionMap.of(
                    Stream.of(names)
                            .map(name -> observer.member(name).orElseThrow())
                            .toList(),
                    PartitionSettings.DEFAULT.withCount(PARTITIONS));
            for (String name : names) {
                assertThat(ask(name, "view").lines())
                        .as("map, partitions and publishers of " + name)
                        .containsExactly(
                                CounterApplication.owners(map),
                                map.ownedBy(name).toString(),
                                finished.toString());
            }
        });
        assertThat(lines(FAULTS)).as("faults in " + folder).isEmpty();
    }

    private ConditionFactory patiently() {
        return await("see the logs in " + folder)
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(CompletionException.class);
    }

    private String ask(String member, String what) {
        return Codec.TEXT.decode(observer.request(member, what, new byte[0]).join());
    }

    private List<Long> saved() {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(partition -> CounterApplication.saved(folder, partition))
                .toList();
    }

    private List<String> lines(String file) throws IOException {
        return Files.exists(folder.resolve(file)) ? Files.readAllLines(folder.resolve(file)) : List.of();
    }
}
