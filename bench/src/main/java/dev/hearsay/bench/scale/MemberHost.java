package dev.hearsay.bench.scale;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.bench.LoopbackAgent;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * A process of {@link RealMembers}. It answers each line of its standard input with one line, and starts each
 * member when the previous one is ready. All processes of a Linux machine share {@link System#nanoTime}.
 */
public final class MemberHost {
    private static final int READY_MINUTES = 3;

    private final int size;
    private final Map<Integer, Cluster> members = new HashMap<>();
    private final Sightings sightings;

    private MemberHost(int size) {
        this.size = size;
        this.sightings = new Sightings(size, System::nanoTime);
    }

    /** The argument is the size of the cluster. */
    public static void main(String[] args) throws Exception {
        PrintStream answers = System.out;
        // The members log to the standard output.
        System.setOut(System.err);
        MemberHost host = new MemberHost(Integer.parseInt(args[0]));
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            List<String> words = List.of(line.split(" "));
            answers.println(host.answer(words.get(0), words.subList(1, words.size())));
        }
        // Without the graceful shutdown of hundreds of members.
        Runtime.getRuntime().halt(0);
    }

    private Object answer(String command, List<String> arguments) throws Exception {
        return switch (command) {
            case "start" -> start(arguments);
            case "complete" ->
                members.values().stream()
                        .filter(member -> member.liveMembers().size() == size)
                        .count();
            case "sum" ->
                members.values().stream()
                        .mapToLong(member -> sum(member.stats(), arguments))
                        .sum();
            case "send" -> {
                long now = System.nanoTime();
                Cluster from = Objects.requireNonNull(members.get(Integer.parseInt(arguments.get(1))));
                Sightings.send(from, Testbed.News.valueOf(arguments.get(0)), arguments.get(2));
                yield now;
            }
            case "seen" -> {
                Sightings.Tally tally = sightings.tally(arguments.get(0));
                yield tally.members() + " " + tally.last();
            }
            default -> throw new IllegalArgumentException("unknown command: " + command);
        };
    }

    private int start(List<String> numbers) throws Exception {
        long began = System.nanoTime();
        for (String word : numbers) {
            int number = Integer.parseInt(word);
            if (number < size) {
                TimeUnit.NANOSECONDS.sleep(began + Testbed.startsAfter(number, size) - System.nanoTime());
            }
            Cluster member = Hearsay.builder()
                    .name(Testbed.name(number))
                    .bind(Testbed.address(number), LoopbackAgent.PORT)
                    .seeds(Testbed.seeds(Testbed::address))
                    .start();
            sightings.watch(number, member);
            members.put(number, member);
            member.ready().get(READY_MINUTES, TimeUnit.MINUTES);
        }
        return members.size();
    }

    private static long sum(Map<String, String> stats, List<String> counters) {
        return counters.stream()
                .mapToLong(counter -> Long.parseLong(Objects.requireNonNull(stats.get("hearsay." + counter), counter)))
                .sum();
    }
}
