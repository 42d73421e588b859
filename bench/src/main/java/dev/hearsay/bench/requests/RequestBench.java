package dev.hearsay.bench.requests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.message.Request;
import dev.hearsay.bench.Machine;
import dev.hearsay.core.Bounds;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Measures all contenders in turn, round after round, so that they share the machine's noise. Prints the median round. */
public final class RequestBench {
    private static final int WARM_UP_ROUNDS = 24;
    private static final int WINDOW = 256;
    private static final long SLICE_NANOS = 100_000_000;

    private final byte[] large = new byte[Request.MAX_BYTES];
    private final List<Row> rows = new ArrayList<>();
    private final Process responder;
    private final BufferedReader ports;

    private record Sample(double value, long calls) {}

    private record Row(String figure, String who, Callable<Sample> slice, List<Double> values, List<Double> cpu) {}

    private RequestBench(Process responder) {
        this.responder = responder;
        this.ports = responder.inputReader(UTF_8);
    }

    /** Takes the number of rounds, by default 31, and a regular expression that picks rows by "figure: contender". */
    public static void main(String[] args) throws Exception {
        int rounds = Bounds.range("ROUNDS", args.length > 0 ? Integer.parseInt(args[0]) : 31, 1, 1000);
        Pattern wanted = Pattern.compile(args.length > 1 ? args[1] : "");
        Path key = Tls.makeKey();
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        command.addAll(
                List.of("-cp", System.getProperty("java.class.path"), Responder.class.getName(), key.toString()));
        Process responder = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            RequestBench bench = new RequestBench(responder);
            bench.connect(new Tls(key));
            bench.rows.removeIf(
                    row -> !wanted.matcher(row.figure() + ": " + row.who()).find());
            bench.run(rounds);
            bench.print();
        } finally {
            responder.destroy();
        }
        System.exit(0);
    }

    private int nextPort() throws IOException {
        String line;
        do {
            line = requireNonNull(ports.readLine(), "the responder has ended");
        } while (!line.startsWith(Responder.PORT));
        return Integer.parseInt(line.substring(Responder.PORT.length()));
    }

    private void connect(Tls tls) throws IOException, ReflectiveOperationException {
        addSocket("bare socket", new Socket(InetAddress.getLoopbackAddress(), nextPort()));
        addSocket("TLS", tls.connect(nextPort()));
        addSmall("bare Netty", new NettyEcho(nextPort()));
        addSmall("gRPC", Rpc.grpc().connect(Responder.at(nextPort()), false));
        addSmall("gRPC direct", Rpc.grpc().connect(Responder.at(nextPort()), true));
        byte[] small = new byte[Echo.BYTES];
        for (Setup setup : Setup.values()) {
            Cluster node = setup.start("caller");
            node.join(Responder.HOST + ":" + nextPort()).join().orThrow();
            String who = setup.name().toLowerCase(Locale.ROOT);
            Echo echo = () -> node.request(Responder.NAME, "echo", small);
            Supplier<CompletableFuture<?>> transfer = () -> node.request(Responder.NAME, "sink", large);
            addSmall(who, echo);
            addLarge(who, () -> transfer.get().get());
            if (setup == Setup.DEFAULT) {
                add("requests a second", "one-way", () -> rate(() -> node.send(Responder.NAME, "echo", small)));
                add("slowest round trip during 16 MiB, us", who, () -> slowest(echo, transfer.get()));
            }
        }
        rows.sort(Comparator.comparing(Row::figure));
    }

    private void addSocket(String who, Socket socket) throws IOException {
        socket.setTcpNoDelay(true);
        addLarge(who, () -> {
            socket.getOutputStream().write(large);
            return socket.getInputStream().read();
        });
    }

    private void addSmall(String who, Echo echo) {
        add("round trip, us", who, () -> time(echo::callAndWait));
        add("requests a second", who, () -> rate(echo));
    }

    private void addLarge(String who, Callable<?> transfer) {
        add("16 MiB, us", who, () -> time(transfer));
    }

    private void add(String figure, String who, Callable<Sample> slice) {
        rows.add(new Row(figure, who, slice, new ArrayList<>(), new ArrayList<>()));
    }

    private void run(int rounds) throws Exception {
        for (int round = -WARM_UP_ROUNDS; round < rounds; round++) {
            for (Row row : rows) {
                long before = cpuNanos();
                Sample sample = row.slice().call();
                if (round >= 0) {
                    row.values().add(sample.value());
                    row.cpu().add((cpuNanos() - before) / 1e3 / sample.calls());
                }
            }
        }
    }

    private long cpuNanos() throws IOException {
        return Machine.cpuNanos() + Machine.cpuNanos(responder.pid());
    }

    private void print() {
        Map<String, Double> bare = new HashMap<>();
        System.out.printf("%-38s %-12s %12s %7s %16s%n", "", "", "median", "ratio", "CPU us per call");
        for (Row row : rows) {
            double value = median(row.values());
            double ratio = value / bare.computeIfAbsent(row.figure(), first -> value);
            System.out.printf(
                    Locale.ROOT,
                    "%-38s %-12s %,12.1f %7.2f %,16.1f%n",
                    row.figure(),
                    row.who(),
                    value,
                    ratio,
                    median(row.cpu()));
        }
    }

    /** One application thread calls and waits. */
    private static Sample time(Callable<?> call) throws Exception {
        List<Double> micros = new ArrayList<>();
        long end = System.nanoTime() + SLICE_NANOS;
        do {
            micros.add(micros(call));
        } while (System.nanoTime() < end);
        return new Sample(median(micros), micros.size());
    }

    private static Sample slowest(Echo echo, CompletableFuture<?> transfer) throws Exception {
        double slowest = 0;
        do {
            slowest = Math.max(slowest, micros(echo::callAndWait));
        } while (!transfer.isDone());
        transfer.get();
        return new Sample(slowest, 1);
    }

    private static double micros(Callable<?> call) throws Exception {
        long start = System.nanoTime();
        call.call();
        return (System.nanoTime() - start) / 1e3;
    }

    /** Each answer starts the next call. */
    private static Sample rate(Echo echo) {
        long start = System.nanoTime();
        List<CompletableFuture<Long>> chains = new ArrayList<>();
        for (int i = 0; i < WINDOW; i++) {
            chains.add(new CompletableFuture<>());
            chain(echo, start + SLICE_NANOS, 1, chains.get(i));
        }
        long calls = chains.stream().mapToLong(CompletableFuture::join).sum();
        return new Sample(calls / Machine.seconds(start), calls);
    }

    private static void chain(Echo echo, long end, long calls, CompletableFuture<Long> done) {
        var _ = echo.call().whenComplete((answer, failure) -> {
            if (failure != null) {
                done.completeExceptionally(failure);
            } else if (System.nanoTime() < end) {
                chain(echo, end, calls + 1, done);
            } else {
                done.complete(calls);
            }
        });
    }

    private static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
