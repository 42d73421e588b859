package dev.hearsay.seeds;

import java.lang.reflect.Method;
import java.util.Iterator;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/** The seeds of a {@link Seeded} test. Only JUnit hands them out, so no test has them without the tag. */
public final class RandomSeeds implements Iterable<Long> {
    /** The value of {@code hearsay.seeds} at which a test runs its full count. */
    private static final long FULL = 200;

    /** Tests multiply seeds and cast them to {@code int}, so a larger first seed wraps around. */
    private static final long FIRST_LIMIT = 1 << 30;

    private final List<Long> seeds;

    /** The seed that a failure belongs to. It is null outside a loop, where a test judges all runs together. */
    private final AtomicReference<Long> running;

    private RandomSeeds(int least, int full, long[] always, AtomicReference<Long> running) {
        long count = Math.max(least, Math.max(least, full) * property("hearsay.seeds", FULL) / FULL);
        LongStream all = LongStream.concat(LongStream.range(first(), first() + count), LongStream.of(always));
        this.seeds = onlyOne() ? List.of(first()) : all.distinct().boxed().toList();
        this.running = running;
    }

    /** The runner of planted faults also calls this, by reflection. */
    static RandomSeeds of(Method test) {
        Seeded seeded = test.getAnnotation(Seeded.class);
        return new RandomSeeds(seeded.value(), seeded.full(), seeded.always(), new AtomicReference<>());
    }

    static long first() {
        return property("hearsay.seed", Math.floorMod(property("property.seed", 1), FIRST_LIMIT));
    }

    /** Returns the seeds of {@code @Seeded(count)}, for a test whose rows need different counts. */
    public RandomSeeds withCount(int count) {
        return new RandomSeeds(count, count, new long[0], running);
    }

    public int size() {
        return seeds.size();
    }

    @Override
    public Iterator<Long> iterator() {
        Iterator<Long> rest = seeds.iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                running.set(null);
                return rest.hasNext();
            }

            @Override
            public Long next() {
                running.set(rest.next());
                return running.get();
            }
        };
    }

    /** Runs the scenario with each seed, on all cores. A failure does not stop the other runs. */
    public void inParallel(LongConsumer scenario) {
        SortedMap<Long, Throwable> failures = new ConcurrentSkipListMap<>();
        seeds.parallelStream().forEach(seed -> {
            try {
                scenario.accept(seed);
            } catch (AssertionError | RuntimeException e) {
                failures.put(seed, e);
            }
        });
        if (!failures.isEmpty()) {
            running.set(failures.firstKey());
            Throwable first = failures.firstEntry().getValue();
            throw new AssertionError(failures.size() + " of " + size() + " seeds fail. The first: " + first, first);
        }
    }

    /** Returns the options that repeat what the test is doing. */
    String options() {
        if (running.get() != null) {
            return optionFor(running.get());
        }
        return onlyOne()
                ? optionFor(first())
                : "-Dproperty.seed=" + first() + " -Dhearsay.seeds=" + property("hearsay.seeds", FULL);
    }

    static String optionFor(long seed) {
        return "-Dhearsay.seed=" + seed;
    }

    private static boolean onlyOne() {
        return System.getProperty("hearsay.seed") != null;
    }

    /** Unlike {@link Long#getLong}, fails on a value that is no number. */
    private static long property(String name, long otherwise) {
        return Long.parseLong(System.getProperty(name, Long.toString(otherwise)));
    }
}
