package dev.hearsay.bench.scale;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.bench.scale.Testbed.Role;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A process of {@link RealMembers}. It takes a command or a question from each line of its standard input, and
 * answers a question with one line. All processes of a Linux machine share {@link System#nanoTime}.
 */
public final class MemberHost {
    private final int size;
    private final Map<Integer, Cluster> members = new HashMap<>();

    /** The last figures of each member that was shut down. */
    private final List<CompletableFuture<Map<String, String>>> stopped = new ArrayList<>();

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
            switch (words.get(0)) {
                case "start" -> host.start(Integer.parseInt(words.get(1)));
                case "shut-down" -> host.shutDown(Integer.parseInt(words.get(1)));
                default -> answers.println(host.answer(words.get(0), words.subList(1, words.size())));
            }
        }
        // Without the graceful shutdown of hundreds of members.
        Runtime.getRuntime().halt(0);
    }

    private Object answer(String command, List<String> arguments) {
        return switch (command) {
            case "complete" ->
                members.values().stream()
                        .filter(member -> Testbed.listsAll(member, size))
                        .count();
            case "sum" ->
                Stream.concat(
                                members.values().stream().map(Cluster::stats),
                                stopped.stream().map(CompletableFuture::join))
                        .mapToLong(stats -> sum(stats, arguments))
                        .sum();
            case "send" -> {
                long now = System.nanoTime();
                Cluster from = Objects.requireNonNull(members.get(Integer.parseInt(arguments.get(1))));
                Sightings.send(from, Testbed.News.valueOf(arguments.get(0)), arguments.get(2));
                yield now;
            }
            case "holders" -> Sightings.holders(members.values(), arguments.get(0));
            case "seen" -> {
                Sightings.Tally tally = sightings.tally(arguments.get(0));
                yield tally.members() + " " + tally.last();
            }
            default -> throw new IllegalArgumentException("unknown command: " + command);
        };
    }

    private void start(int number) throws IOException {
        Role role = Role.of(number, size);
        Hearsay.Builder builder =
                Hearsay.builder().name(Testbed.name(number)).bind(Testbed.address(number), LoopbackAgent.PORT);
        if (role == Role.REPLACEMENT) {
            builder.encrypt("none").seedSource(new RunningMembers(number));
        } else {
            builder.seeds(Testbed.seeds(Testbed::address));
        }
        Cluster member = builder.start();
        sightings.watch(number, member);
        if (role != Role.VICTIM) {
            RunningMembers.add(member);
        }
        members.put(number, member);
    }

    private void shutDown(int number) {
        Cluster member = Objects.requireNonNull(members.remove(number));
        var _ = member.shutdown();
        stopped.add(member.closed().thenApply(closed -> member.stats()));
    }

    private static long sum(Map<String, String> stats, List<String> counters) {
        return counters.stream()
                .mapToLong(counter -> Long.parseLong(Objects.requireNonNull(stats.get("hearsay." + counter), counter)))
                .sum();
    }
}
