package dev.hearsay.bench.partitions;

import dev.hearsay.bench.NetworkNamespace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs each part of {@code bench/run partitions} in a JVM of its own, whose only network is loopback. */
public final class PartitionBench {
    private static final List<String> PARTS = List.of("map", "hearsay", "hazelcast", "ignite");

    /** Ignite needs these packages of java.base opened. */
    private static final List<String> OPENED = List.of(
            "java.nio",
            "java.io",
            "java.lang",
            "java.lang.invoke",
            "java.util",
            "java.util.concurrent",
            "java.util.concurrent.atomic",
            "java.util.concurrent.locks",
            "java.time",
            "java.net",
            "sun.nio.ch",
            "jdk.internal.access",
            "jdk.internal.misc");

    private static final List<String> HAZELCAST_OPTIONS = List.of(
            "--add-modules=java.se",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED",
            "--add-opens=java.management/sun.management=ALL-UNNAMED",
            "--add-opens=jdk.management/com.sun.management.internal=ALL-UNNAMED");

    private PartitionBench() {}

    /** Takes the names of the parts; all by default. */
    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> parts = args.length == 0 ? PARTS : List.of(args);
        if (!PARTS.containsAll(parts)) {
            System.err.println("the parts are " + parts + ": must be among " + PARTS);
            System.exit(2);
        }
        int status = 0;
        for (String part : parts) {
            List<String> command = NetworkNamespace.command();
            command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
            OPENED.forEach(name -> command.add("--add-opens=java.base/" + name + "=ALL-UNNAMED"));
            command.addAll(HAZELCAST_OPTIONS);
            String peers = part.equals("hearsay") ? "" : ":bench/peers/target/classes:bench/peers/target/lib/*";
            command.addAll(List.of("-Xms1g", "-Xmx1g", "-XX:+UseSerialGC", "-Djava.net.preferIPv4Stack=true"));
            command.addAll(List.of("-cp", System.getProperty("java.class.path") + peers, Part.class.getName(), part));
            status |= new ProcessBuilder(command).inheritIO().start().waitFor();
        }
        System.exit(status);
    }

    /** The process of one part. */
    public static final class Part {
        private Part() {}

        /** Takes the part's name. */
        public static void main(String[] args) throws ReflectiveOperationException, InterruptedException {
            // The members' threads would keep a failed run alive.
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
                failure.printStackTrace();
                Runtime.getRuntime().halt(1);
            });
            switch (args[0]) {
                case "hearsay" -> new GridTrial("Hearsay", HearsayGridMember.class).run();
                case "hazelcast" -> peer("Hazelcast").run();
                case "ignite" -> peer("Ignite").run();
                default -> MapFigures.print();
            }
            System.exit(0);
        }

        private static GridTrial peer(String system) throws ClassNotFoundException {
            return new GridTrial(
                    system,
                    Class.forName("dev.hearsay.peers." + system + "GridMember").asSubclass(GridMember.class));
        }
    }
}
