package dev.hearsay.bench.events;

import dev.hearsay.bench.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import one.profiler.AsyncProfiler;
import one.profiler.Counter;

/** What this JVM spends its processor time on, sampled by async-profiler. {@code -Dstacks=FILE} keeps the samples for a flame graph. */
final class CpuProfile {
    private static final long SAMPLE_NANOS = 4_000_000;

    /** A sample belongs to the part of its innermost frame that matches one. */
    private enum Part {
        SYSTEM_CALLS("sun/nio/ch/|io/netty/channel/(epoll/Native|unix/Socket)\\."),
        NETTY("io/netty/"),
        ENCRYPTION("dev/hearsay/wire/Encryption"),
        ENCODING("dev/hearsay/wire/"),
        PROTOCOL("dev/hearsay/core/([a-z]|Node|Router)"),
        DRIVER("dev/hearsay/net/(NodeDriver|PacketChannel|Stream)"),
        VIEWS_AND_LISTENERS("dev/hearsay/api/|java/util/concurrent/ThreadPoolExecutor"),
        BENCH("dev/hearsay/bench/"),
        JIT("CompileBroker::"),
        GC_AND_OTHER("$");

        private final Pattern frames;

        Part(String frames) {
            this.frames = Pattern.compile(frames);
        }

        static Part of(String[] stack) {
            for (int i = stack.length - 1; i >= 0; i--) {
                for (Part part : values()) {
                    if (part.frames.matcher(stack[i]).lookingAt()) {
                        return part;
                    }
                }
            }
            return GC_AND_OTHER;
        }
    }

    private final long began = System.nanoTime();
    private final long cpu = Machine.cpuNanos();

    private CpuProfile() {}

    static CpuProfile start() {
        // Samples each thread by its own CPU time. Without the kernel's counters, the profiler falls back to timers.
        AsyncProfiler.getInstance().start("cpu", SAMPLE_NANOS);
        return new CpuProfile();
    }

    /** Ends the sampling. Returns the busy cores, the CPU time of one operation at all members, and each part's share. */
    String stop(int operations) throws IOException {
        long nanos = Machine.cpuNanos() - cpu;
        double cores = nanos / 1e9 / Machine.seconds(began);
        AsyncProfiler.getInstance().stop();
        String stacks = AsyncProfiler.getInstance().dumpCollapsed(Counter.SAMPLES);
        String file = System.getProperty("stacks");
        if (file != null) {
            Files.writeString(Path.of(file), stacks);
        }
        Map<Part, Long> samples = new EnumMap<>(Part.class);
        stacks.lines().forEach(line -> {
            int count = line.lastIndexOf(' ');
            samples.merge(
                    Part.of(line.substring(0, count).split(";")), Long.parseLong(line.substring(count + 1)), Long::sum);
        });
        long all = samples.values().stream().mapToLong(Long::longValue).sum();
        StringBuilder text = new StringBuilder(
                String.format(Locale.ROOT, "%.2f cores, %.0f us each", cores, nanos / 1e3 / operations));
        samples.forEach((part, count) -> text.append(String.format(
                Locale.ROOT,
                ", %s %.0f %%",
                part.name().toLowerCase(Locale.ROOT).replace('_', ' '),
                100.0 * count / all)));
        return text.toString();
    }
}
