package dev.hearsay.bench.scale;

import dev.hearsay.bench.LoopbackAgent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Hearsay's members on real sockets. They share a few JVMs, because a JVM for each would not fit on one machine. */
final class RealMembers extends ProcessTestbed {
    private static final int BASE_HEAP_MB = 96;
    private static final int HEAP_MB_PER_MEMBER = 3;

    private final int size;
    private final int jvms;
    private final List<String> jvmFlags;
    private final List<Host> hosts = new ArrayList<>();

    /** The driver's end of a {@link MemberHost}. */
    private record Host(Process process) {
        void tell(String command) throws IOException {
            process.outputWriter(StandardCharsets.UTF_8).append(command + "\n").flush();
        }

        String ask(String question) throws IOException {
            tell(question);
            String answer = process.inputReader(StandardCharsets.UTF_8).readLine();
            if (answer == null) {
                throw new IOException("a process has ended, see " + LOG);
            }
            return answer;
        }
    }

    private RealMembers(int size, int jvms, List<String> jvmFlags) {
        this.size = size;
        this.jvms = jvms;
        this.jvmFlags = jvmFlags;
    }

    /** Runs the members as users do, with both compilers. */
    static RealMembers toMeasure(int size) {
        return new RealMembers(size, 4, List.of());
    }

    /** Runs them without the optimizing compiler, which would take half of a small machine's time in each JVM. */
    static RealMembers toCheck(int size) {
        return new RealMembers(size, 2, List.of("-XX:TieredStopAtLevel=1"));
    }

    @Override
    public void start(int member) throws IOException {
        if (member < jvms) {
            hosts.add(startHost(size / jvms));
        }
        Host host = Role.of(member, size) == Role.VICTIM ? startHost(1) : hosts.get(member % jvms);
        host.tell("start " + member);
    }

    @Override
    public void shutDown(int member) throws IOException {
        hosts.get(member % jvms).tell("shut-down " + member);
    }

    private Host startHost(int members) throws IOException {
        int heap = BASE_HEAP_MB + HEAP_MB_PER_MEMBER * members;
        List<String> command = LoopbackAgent.java(heap, MemberHost.class.getName(), String.valueOf(size));
        command.addAll(1, jvmFlags);
        return new Host(run(command, ProcessBuilder.Redirect.PIPE));
    }

    @Override
    public boolean isComplete() throws IOException {
        return sum("complete") == size;
    }

    @Override
    public double total(Total total) throws IOException {
        return switch (total) {
            case PAYLOAD_BYTES -> sum("sum bytes_out stream_bytes_out link_bytes_out");
            case PAUSES -> sum("sum local_pauses");
            default -> super.total(total);
        };
    }

    private long sum(String question) throws IOException {
        long sum = 0;
        for (Host host : hosts) {
            sum += Long.parseLong(host.ask(question));
        }
        return sum;
    }

    @Override
    public long send(News news, int member, String name) throws IOException {
        return Long.parseLong(hosts.get(member % jvms).ask("send " + news + " " + member + " " + name));
    }

    @Override
    public int holders(String write) throws IOException {
        return (int) sum("holders " + write);
    }

    @Override
    public Sightings.Tally seen(String what) throws IOException {
        Sightings.Tally all = Sightings.Tally.NOBODY;
        for (Host host : hosts) {
            String[] words = host.ask("seen " + what).split(" ");
            all = all.plus(new Sightings.Tally(Integer.parseInt(words[0]), Long.parseLong(words[1])));
        }
        return all;
    }
}
