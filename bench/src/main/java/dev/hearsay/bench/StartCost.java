package dev.hearsay.bench;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.bench.detection.Spread;
import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The CPU time and the classes that a new JVM needs until its members list each other, with the JIT compilers' work. */
public final class StartCost {
    private static final int MEMBERS = 20;

    /** What an application that depends on the library has on its class path, and this program. */
    private static final String LIBRARY =
            "classes|(hearsay(-api|-core|-node|-wire)?-[0-9]|netty-|pcollections-|slf4j-api-).*";

    private StartCost() {}

    /** The argument is the number of JVMs (11). */
    public static void main(String[] args) throws Exception {
        List<String> command = NetworkNamespace.command();
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(entry -> new File(entry).getName().matches(LIBRARY))
                .collect(Collectors.joining(File.pathSeparator));
        command.addAll(List.of(java, "-cp", classPath, Members.class.getName()));
        List<Double> seconds = new ArrayList<>();
        List<Double> classes = new ArrayList<>();
        for (int left = args.length == 0 ? 11 : Integer.parseInt(args[0]); left > 0; left--) {
            Process process = new ProcessBuilder(command).start();
            String line = process.inputReader(StandardCharsets.UTF_8).readLine();
            if (process.waitFor() != 0) {
                throw new IOException(new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8));
            }
            seconds.add(Long.parseLong(line.split(" ")[0]) / 1e9);
            classes.add(Double.valueOf(line.split(" ")[1]));
        }
        System.out.println(
                MEMBERS + " members: " + Spread.of(seconds) + " s of CPU time, " + Spread.of(classes) + " classes");
    }

    /** Starts each member when the previous one is ready. Prints the nanoseconds and the classes. */
    public static final class Members {
        private Members() {}

        public static void main(String[] args) throws Exception {
            long cpu = cpuNanos();
            long classes = classes();
            List<Cluster> all = new ArrayList<>();
            for (int i = 0; i < MEMBERS; i++) {
                Hearsay.Builder builder = Hearsay.builder().name("m" + i).bind("127.0.0.1", LoopbackAgent.PORT + i);
                all.add((i == 0 ? builder : builder.seeds("127.0.0.1:" + LoopbackAgent.PORT)).start());
                all.get(i).ready().get(1, TimeUnit.MINUTES);
            }
            for (Cluster member : all) {
                while (member.members().size() < MEMBERS) {
                    TimeUnit.MILLISECONDS.sleep(5);
                }
            }
            System.out.println((cpuNanos() - cpu) + " " + (classes() - classes));
            Runtime.getRuntime().halt(0);
        }

        private static long cpuNanos() {
            return ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .orElseThrow()
                    .toNanos();
        }

        private static long classes() {
            return ManagementFactory.getClassLoadingMXBean().getTotalLoadedClassCount();
        }
    }
}
