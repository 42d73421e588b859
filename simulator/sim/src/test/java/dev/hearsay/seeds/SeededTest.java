package dev.hearsay.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.TagFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Runs samples as exploration does, selected by their tag. It is in this module because that has a launcher. */
class SeededTest {
    private static final String SAMPLES = "hearsay.samples";
    private static final List<Long> seen = new CopyOnWriteArrayList<>();

    private final Properties given = System.getProperties();

    @AfterEach
    void restore() {
        System.setProperties(given);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            each     | ''                                | 1 2 3 4 97
            each     | hearsay.seeds=10                  | 1 2 97
            each     | hearsay.seeds=300                 | 1 2 3 4 5 6 97
            each     | property.seed=50                  | 50 51 52 53 97
            each     | property.seed=96                  | 96 97 98 99
            each     | property.seed=4294967346          | 50 51 52 53 97
            each     | property.seed=50 hearsay.seed=7   | 7
            rows     | ''                                | 1 1 2
            rows     | property.seed=5 hearsay.seeds=400 | 5 5 6 6 7 8
            parallel | property.seed=5                   | 5 6 7 8
            once     | ''                                | 1
            once     | property.seed=50                  | 50
            once     | property.seed=50 hearsay.seed=7   | 7
            """)
    void propertiesChooseTheSeeds(String sample, String properties, String seeds) {
        run(sample, properties);
        assertEquals(seeds, seen.stream().sorted().map(String::valueOf).collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            each     | property.seed=11 | -Dhearsay.seed=13
            rows     | property.seed=12 | -Dhearsay.seed=13
            parallel | property.seed=11 | -Dhearsay.seed=13
            once     | property.seed=13 | -Dhearsay.seed=13
            together | property.seed=5  | -Dproperty.seed=5 -Dhearsay.seeds=200
            """)
    void aFailureSaysHowToRepeatIt(String sample, String properties, String options) {
        assertEquals(List.of("Repeat with " + options), run(sample, properties));
    }

    /** Returns how the failures begin. */
    private List<String> run(String sample, String properties) {
        System.setProperties((Properties) given.clone());
        Stream.of("property.seed", "hearsay.seed", "hearsay.seeds").forEach(System::clearProperty);
        System.setProperty(SAMPLES, "true");
        Stream.of(properties.split(" "))
                .filter(each -> !each.isEmpty())
                .forEach(each -> System.setProperty(each.split("=")[0], each.split("=")[1]));
        seen.clear();
        Method method = Stream.of(Samples.class, WithOneSeed.class)
                .flatMap(type -> Stream.of(type.getDeclaredMethods()))
                .filter(each -> each.getName().equals(sample))
                .findFirst()
                .orElseThrow();
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectMethod(method.getDeclaringClass(), method))
                                .filters(TagFilter.includeTags("seeded"))
                                .build(),
                        listener);
        return listener.getSummary().getFailures().stream()
                .map(failure -> failure.getException().getMessage().split(":")[0])
                .toList();
    }

    private static void failAtThirteen(long seed) {
        seen.add(seed);
        assertNotEquals(13, seed);
    }

    @EnabledIfSystemProperty(named = SAMPLES, matches = "true")
    static class Samples {
        @Seeded(value = 2, full = 4, always = 97)
        void each(long seed) {
            failAtThirteen(seed);
        }

        @Seeded
        @ParameterizedTest
        @ValueSource(longs = {1, 2})
        void rows(long count, RandomSeeds seeds) {
            seeds.withCount((int) count).forEach(SeededTest::failAtThirteen);
        }

        @Seeded(4)
        void parallel(RandomSeeds seeds) {
            seeds.inParallel(SeededTest::failAtThirteen);
        }

        @Seeded(2)
        void together(RandomSeeds seeds) {
            seeds.forEach(seen::add);
            fail("the median is too high");
        }
    }

    @EnabledIfSystemProperty(named = SAMPLES, matches = "true")
    static class WithOneSeed implements OneSeed {
        private final long seed = seed();

        @Test
        void once() {
            failAtThirteen(seed);
        }
    }
}
