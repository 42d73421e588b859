package dev.hearsay.bench.map;

import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** A random {@code get} at one member, of text with 100 bytes. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(value = 1, jvmArgsAppend = "-Djmh.shutdownTimeout=0")
@SuppressWarnings("NullAway.Init") // JMH sets the parameters, then calls the method that sets the rest.
public class ReadBenchmark {
    /** Whose map it is. */
    @Param("Hearsay")
    public String system;

    /** How many keys it has. */
    @Param("100000")
    public int keys;

    private final SplittableRandom random = new SplittableRandom(1);
    private Function<String, @Nullable String> map;
    private String[] names;

    /** Fills the map. The reader's keys are equal to the map's, but other objects. */
    @Setup
    public void fill() throws ReflectiveOperationException, InterruptedException {
        if (system.equals("ConcurrentHashMap")) {
            map = new ConcurrentHashMap<>(MapTrial.values(keys, 100))::get;
        } else {
            Replica replica = MapTrial.start(system, 1).get(0);
            replica.putAll(MapTrial.values(keys, 100));
            map = replica::get;
        }
        names = MapTrial.values(keys, 0).keySet().toArray(String[]::new);
        System.gc();
    }

    /** Reads a value, and looks at it. */
    @Benchmark
    public int get() {
        return Objects.requireNonNull(map.apply(names[random.nextInt(keys)])).length();
    }
}
