package dev.hearsay.bench.scale;

import dev.hearsay.bench.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Members in processes on this machine. The kernel's counters are theirs alone only in a network namespace. */
abstract class ProcessTestbed implements Testbed {
    /** The standard error of all processes. */
    static final Path LOG = Path.of("target", "real-scale.log");

    private final List<Process> processes = new ArrayList<>();

    /** Starts a process that ends with this testbed. */
    final Process run(List<String> command, ProcessBuilder.Redirect output) throws IOException {
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.appendTo(LOG.toFile()))
                .redirectOutput(output)
                .start();
        processes.add(process);
        return process;
    }

    @Override
    public double total(Total total) throws IOException {
        return switch (total) {
            case CPU_NANOS -> cpuNanos();
            case WIRE_BYTES -> Machine.loopbackBytes();
            case DATAGRAMS -> Machine.datagramsSent();
            case PAYLOAD_BYTES, PAUSES -> Double.NaN;
        };
    }

    private long cpuNanos() throws IOException {
        long sum = 0;
        for (Process process : processes) {
            sum += process.isAlive() ? Machine.cpuNanos(process.pid()) : 0;
        }
        return sum;
    }

    @Override
    public final void hit(Fault fault) throws IOException, InterruptedException {
        Machine.signal(fault.name(), processes.get(processes.size() - 1));
    }

    @Override
    public final void close() {
        processes.forEach(Process::destroyForcibly);
        processes.forEach(process -> process.onExit().join());
    }
}
