package dev.hearsay.bench.events;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Times news among members of any system that share this JVM. It prints an empty line when they have started. For each
 * {@link Carrier} on its standard input it has another member send, and prints the milliseconds until all listeners were called.
 * For a {@link Flow} it prints those of each item, in one line.
 */
public final class Stopwatch {
    /** The second argument that gives our nodes a key. */
    public static final String ENCRYPTED = "encrypted";

    private static final long BOUND_MILLIS = 60_000;

    private Stopwatch() {}

    /** Starts members, whose listeners pass on each number that they hear. */
    public interface Starter {
        Sender start(Consumer<String> heard) throws Exception;
    }

    /** Has a member, counted from 0, send a number to all, itself included. */
    public interface Sender {
        void send(Carrier carrier, int member, int number) throws Exception;
    }

    /** Runs our nodes. The first argument is their number. */
    public static void main(String[] args) throws Exception {
        int size = Integer.parseInt(args[0]);
        run(size, heard -> OneJvm.start(size, List.of(args).contains(ENCRYPTED), heard));
    }

    /** Runs so many members, and ends the JVM when its standard input ends. */
    public static void run(int size, Starter starter) throws Exception {
        PrintStream answers = System.out;
        System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        Arrivals arrivals = new Arrivals(size);
        try {
            Sender sender = starter.start(arrivals::heard);
            answers.println();
            BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            int number = 0;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.contains(" ")) {
                    Flow flow = Flow.parse(line);
                    List<Double> millis = flow.run(sender, size, arrivals, number);
                    answers.println(millis.stream().map(String::valueOf).collect(Collectors.joining(" ")));
                    number += flow.items();
                    continue;
                }
                Carrier carrier = Carrier.valueOf(line);
                long began = System.nanoTime();
                sender.send(carrier, number * 7 % size, number);
                long last = arrivals.await(number, BOUND_MILLIS);
                if (last < 0) {
                    throw new IOException(carrier + " reached " + arrivals.count(number) + " of " + size);
                }
                answers.println((last - began) / 1e6);
                number++;
            }
        } catch (IOException | ExecutionException | RuntimeException e) {
            System.err.println(System.getProperty("sun.java.command") + " has failed: " + e);
            System.exit(1);
        }
        System.exit(0);
    }
}
