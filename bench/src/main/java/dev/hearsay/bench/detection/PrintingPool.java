package dev.hearsay.bench.detection;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Members in processes that print what they see. The watchers live in a few of them, because twenty JVMs on two cores would
 * measure the JVMs.
 */
final class PrintingPool extends Pool {
    private static final int MEMBERS_PER_PROCESS = 5;
    private static final int SEED_SECONDS = 180;

    private final Program program;
    private final int perProcess;
    private @Nullable Writer first;

    /** A command that runs members first to last, who join through n1. */
    interface Program {
        List<String> command(int first, int last);
    }

    PrintingPool(String network, Program program) {
        this(network, MEMBERS_PER_PROCESS, program);
    }

    PrintingPool(String network, int perProcess, Program program) {
        super(network);
        this.perProcess = perProcess;
        this.program = program;
    }

    @Override
    void start(int members) throws Exception {
        for (int from = 1; from <= members; from += perProcess) {
            int to = Math.min(members, from + perProcess - 1);
            for (int i = from; i <= to; i++) {
                watchers.add("n" + i);
            }
            Process host = host(program.command(from, to));
            if (first == null) {
                first = host.outputWriter(StandardCharsets.UTF_8);
            }
            // One process after the other: members that starve while they start may expel each other.
            views.await(Set.of("n1"), "n" + to, true, SEED_SECONDS);
        }
    }

    private Process host(List<String> command) throws IOException {
        Process host = run(command, ProcessBuilder.Redirect.PIPE);
        read(() -> lines(host));
        return host;
    }

    private void lines(Process host) {
        try (BufferedReader lines = host.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                String[] words = line.split(" ");
                if (words.length == 3 && List.of("alive", "failed", "heard").contains(words[1])) {
                    views.saw(words[0], words[2], !words[1].equals("failed"));
                }
            }
        } catch (IOException e) {
            System.err.println("a host is gone: " + e.getMessage());
        }
    }

    @Override
    void say(String word) throws IOException {
        if (first == null) {
            throw new IllegalStateException("not started");
        }
        first.write(word + "\n");
        first.flush();
    }

    /** Its name is n and the number. */
    @Override
    Process victim(String name, int number) throws IOException {
        return host(program.command(number, number));
    }
}
