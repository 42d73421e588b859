package dev.hearsay.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One process that {@link Idle} measures. It has a network namespace of its own, so that ports and byte counters are its alone. */
final class IdleRun implements AutoCloseable {

    /** Linux rounds the user time and the system time of a process to 10 ms each. */
    private static final long ROUNDING_NANOS = 20_000_000;

    private static final String ALL_CPU = "millicores: all";

    private final Process process;
    private final int members;
    private Map<String, Long> sentBefore = Map.of();
    private Map<String, ThreadUsage> threadsBefore = Map.of();
    private long cpuBefore;
    private long begunAt;
    private long bytesBegunAt;
    private double millicoresOfWindows;
    private int windows;

    /** Starts a pool of so many members. One member is an agent, started by the launcher. */
    IdleRun(int members) throws IOException {
        this.members = members;
        List<String> command = NetworkNamespace.command();
        if (members == 1) {
            command.addAll(List.of("./hearsay", "agent", "-node=idle", "-bind=127.0.0.1"));
        } else {
            command.addAll(List.of(
                    ProcessHandle.current().info().command().orElseThrow(),
                    "-Xmx2g",
                    "-XX:+UseSerialGC",
                    "-cp",
                    System.getProperty("java.class.path"),
                    IdlePool.class.getName(),
                    Integer.toString(members)));
        }
        process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    /** Waits until the agent speaks, or all members see each other. */
    void awaitStart() throws IOException {
        readLine();
        sent();
    }

    /** Comes well before {@link #begin}: the answer gives the process's compilers work that is not the members'. */
    void beginBytes() throws IOException {
        sentBefore = sent();
        bytesBegunAt = System.nanoTime();
    }

    void begin() throws IOException {
        threadsBefore = ThreadUsage.of(process.pid());
        cpuBefore = Machine.cpuNanos(process.pid());
        begunAt = System.nanoTime();
    }

    /** The figures since {@link #begin}, by name. Rates are per member. */
    Map<String, Double> end() throws IOException {
        double memberSeconds = Machine.seconds(begunAt) * members;
        Map<String, Double> figures = new TreeMap<>();
        for (ThreadUsage thread : used()) {
            for (String name : List.of("all", "thread " + thread.name())) {
                figures.merge("millicores: " + name, thread.cpuNanos() / 1e6 / memberSeconds, Double::sum);
                figures.merge("wake-ups/s: " + name, thread.wakeUps() / memberSeconds, Double::sum);
            }
        }
        millicoresOfWindows += figures.getOrDefault(ALL_CPU, 0.0);
        windows++;
        figures.put("resident MB of the process", residentMegabytes());
        return figures;
    }

    /** The mean processor time of all windows, and bytes a second and member since {@link #beginBytes}, by kind. */
    Map<String, Double> totals() throws IOException {
        Map<String, Double> figures = new TreeMap<>();
        figures.put(ALL_CPU, millicoresOfWindows / windows);
        Map<String, Long> sent = sent();
        double byteSeconds = Machine.seconds(bytesBegunAt) * members;
        sent.forEach((kind, bytes) ->
                figures.put("bytes/s: " + kind, (bytes - sentBefore.getOrDefault(kind, 0L)) / byteSeconds));
        if (members == 1) {
            probe("/readyz", figures);
            probe("/metrics", figures);
        }
        return figures;
    }

    /** The first request of each kind loads classes, and operators meet the agent's memory only after that. */
    private void probe(String route, Map<String, Double> figures) throws IOException {
        String command = "nsenter -U -n --preserve-credentials -t " + process.pid()
                + " curl -fsS --noproxy * -m 10 -o /dev/null -w %{time_total} http://127.0.0.1:7474" + route;
        Process curl = new ProcessBuilder(command.split(" "))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        String seconds = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (curl.onExit().join().exitValue() != 0) {
            throw new IOException("the probe of " + route + " failed. It needs nsenter and curl");
        }
        figures.put("first " + route + ": seconds", Double.parseDouble(seconds));
        figures.put("first " + route + ": resident MB after", residentMegabytes());
    }

    private double residentMegabytes() throws IOException {
        return Machine.residentBytes(process.pid()) / (double) (1 << 20);
    }

    private List<ThreadUsage> used() throws IOException {
        long all = Machine.cpuNanos(process.pid()) - cpuBefore;
        List<ThreadUsage> used = new ArrayList<>();
        ThreadUsage.of(process.pid()).forEach((id, after) -> {
            ThreadUsage before = threadsBefore.getOrDefault(id, ThreadUsage.NONE);
            used.add(new ThreadUsage(
                    after.name(), after.cpuNanos() - before.cpuNanos(), after.wakeUps() - before.wakeUps()));
        });
        long rest = all - used.stream().mapToLong(ThreadUsage::cpuNanos).sum();
        if (rest > ROUNDING_NANOS) {
            used.add(new ThreadUsage("that has ended", rest, 0));
        }
        return used;
    }

    private Map<String, Long> sent() throws IOException {
        Map<String, Long> sent = new TreeMap<>();
        if (members > 1) {
            process.getOutputStream().write('\n');
            process.getOutputStream().flush();
            for (String line = readLine(); !line.equals(IdlePool.END); line = readLine()) {
                if (line.startsWith(IdlePool.SENT)) {
                    String[] fields = line.split("\t", -1);
                    sent.put(fields[1], Long.parseLong(fields[2]));
                }
            }
        }
        return sent;
    }

    private String readLine() throws IOException {
        String line = process.inputReader().readLine();
        if (line == null) {
            throw new IOException("the process has ended: this benchmark needs ip and the right to run 'unshare -rn'");
        }
        return line;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
