package dev.hearsay.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.Main;
import dev.hearsay.agent.rpc.LeaseClient;
import dev.hearsay.agent.rpc.RpcClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * How long a lock takes to reach the next command: {@code hearsay lock} with three agents as voters, and
 * {@code etcdctl lock} with three servers, both with their defaults. Each time runs from the fault until the waiting
 * command prints.
 */
public final class LeaseMoves {
    private static final List<String> JOB = List.of("--", "sh", "-c", "echo running; exec sleep 600");

    /** For the waiting command to start and queue. */
    private static final long SETTLE_MILLIS = 2000;

    private final List<ProcessHandle> started = new ArrayList<>();
    private final int runs;
    private int names;

    /** A holder, and when the command that waits behind it has printed. */
    private record Pair(Process holder, Process waiter, CompletableFuture<Long> moved) {}

    private LeaseMoves(int runs) {
        this.runs = runs;
    }

    /** Measures; the argument is the number of locks for each case. */
    public static void main(String[] args) throws Exception {
        LeaseMoves bench = new LeaseMoves(args.length == 0 ? 2 : Integer.parseInt(args[0]));
        Path data = Files.createTempDirectory("etcd");
        try {
            bench.hearsay();
            bench.etcd(data);
        } finally {
            bench.endAll();
            try (Stream<Path> files = Files.walk(data)) {
                files.sorted(Comparator.reverseOrder())
                        .forEach(file -> file.toFile().delete());
            }
        }
    }

    private void hearsay() throws Exception {
        List<Process> agents = new ArrayList<>();
        for (int i = 1; i <= 3; i++) {
            List<String> command = LoopbackAgent.command(false, "n" + i, host(i), i == 1 ? "" : host(1));
            command.add("-voters=n1,n2,n3");
            agents.add(keep(LoopbackAgent.start(command)));
            String host = host(i);
            LoopbackAgent.patiently(() -> LoopbackAgent.connect(host)).close();
        }
        releaseAtTheAgent();
        disturb("hearsay lock: the command ends", pairs(this::lease), LeaseMoves::endCommand);
        disturb("hearsay lock: kill -9 of the lock", pairs(this::lease), this::kill);
        List<Pair> leases = pairs(this::lease);
        List<Pair> claims = pairs((name, at) -> lock(name, at, "-claim=true"));
        long killed = System.nanoTime();
        agents.get(2).destroyForcibly();
        report(
                "hearsay lock -claim: kill -9 of the agent",
                claims.stream().map(pair -> since(killed, pair)).toList());
        report(
                "hearsay lock: kill -9 of the agent",
                leases.stream().map(pair -> since(killed, pair)).toList());
        endAll();
    }

    /** Without the start and end of processes. */
    private void releaseAtTheAgent() throws Exception {
        List<Long> times = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            try (RpcClient two = LoopbackAgent.connect(host(2));
                    RpcClient three = LoopbackAgent.connect(host(3))) {
                LeaseClient holder = new LeaseClient(three);
                LeaseClient waiter = new LeaseClient(two);
                holder.acquire("r" + i, false, false);
                awaitHeld(holder);
                waiter.acquire("r" + i, false, false);
                waiter.poll();
                long released = System.nanoTime();
                holder.release();
                awaitHeld(waiter);
                times.add(System.nanoTime() - released);
            }
        }
        report("hearsay: a release, from agent to agent", times);
    }

    private static void awaitHeld(LeaseClient client) throws Exception {
        while (client.poll().state() != LeaseClient.State.HELD) {
            // Each poll waits for a change.
        }
    }

    private void etcd(Path data) throws Exception {
        String peers = "e1=http://%s:2380,e2=http://%s:2380,e3=http://%s:2380".formatted(host(1), host(2), host(3));
        try {
            for (int i = 1; i <= 3; i++) {
                keep(LoopbackAgent.start(List.of(
                        "etcd",
                        "--name=e" + i,
                        "--data-dir=" + data.resolve("e" + i),
                        "--listen-peer-urls=http://" + host(i) + ":2380",
                        "--initial-advertise-peer-urls=http://" + host(i) + ":2380",
                        "--listen-client-urls=http://" + host(i) + ":2379",
                        "--advertise-client-urls=http://" + host(i) + ":2379",
                        "--initial-cluster=" + peers)));
            }
        } catch (IOException e) {
            System.out.println("etcd: not measured, it does not start: " + e.getMessage());
            return;
        }
        Locker etcdctl =
                (name, at) -> new ArrayList<>(List.of("etcdctl", "--endpoints=" + host(at) + ":2379", "lock", name));
        disturb("etcdctl lock: the command ends", pairs(etcdctl), LeaseMoves::endCommand);
        disturb("etcdctl lock: kill -9 of the lock", pairs(etcdctl), this::kill);
    }

    private interface Locker {
        List<String> command(String name, int server);
    }

    private List<String> lease(String name, int at) {
        return lock(name, at, "-claim=false");
    }

    private static List<String> lock(String name, int at, String kind) {
        return LoopbackAgent.java(Main.class.getName(), "lock", "-rpc-addr=" + host(at), kind, name);
    }

    private List<Pair> pairs(Locker locker) throws Exception {
        List<Pair> pairs = new ArrayList<>();
        for (int i = 0; i < runs; i++) {
            String name = "job" + names++;
            Process holder = start(locker.command(name, 3));
            printed(holder).get(2, TimeUnit.MINUTES);
            Process waiter = start(locker.command(name, 1));
            pairs.add(new Pair(holder, waiter, printed(waiter)));
        }
        TimeUnit.MILLISECONDS.sleep(SETTLE_MILLIS);
        return pairs;
    }

    private static void disturb(String what, List<Pair> pairs, Consumer<Process> fault) throws InterruptedException {
        List<CompletableFuture<Long>> times = new ArrayList<>();
        for (Pair pair : pairs) {
            long before = System.nanoTime();
            fault.accept(pair.holder);
            times.add(pair.moved.thenApply(moved -> moved - before));
            // At another point between two renewals.
            TimeUnit.MILLISECONDS.sleep(450);
        }
        report(what, times.stream().map(CompletableFuture::join).toList());
        pairs.forEach(pair -> endCommand(pair.waiter));
    }

    private static void endCommand(Process lock) {
        lock.children()
                .filter(child -> child.info().command().orElse("").endsWith("sleep"))
                .forEach(ProcessHandle::destroy);
    }

    /** The command of {@code etcdctl} outlives it. */
    private void kill(Process lock) {
        lock.descendants().forEach(started::add);
        lock.toHandle().destroyForcibly();
    }

    private static long since(long start, Pair pair) {
        return pair.moved.join() - start;
    }

    private Process start(List<String> lock) throws IOException {
        lock.addAll(JOB);
        return keep(new ProcessBuilder(lock).start());
    }

    private Process keep(Process process) {
        started.add(process.toHandle());
        return process;
    }

    private static CompletableFuture<Long> printed(Process process) {
        CompletableFuture<Long> time = new CompletableFuture<>();
        Thread reader = new Thread(() -> {
            try {
                if (process.inputReader(UTF_8).readLine() == null) {
                    throw new IOException("a lock has ended without running its command: "
                            + new String(process.getErrorStream().readAllBytes(), UTF_8));
                }
                time.complete(System.nanoTime());
            } catch (IOException e) {
                time.completeExceptionally(e);
            }
        });
        reader.setDaemon(true);
        reader.start();
        return time.orTimeout(2, TimeUnit.MINUTES);
    }

    private void endAll() {
        for (ProcessHandle process : started) {
            List<ProcessHandle> below = process.descendants().toList();
            process.destroyForcibly();
            below.forEach(ProcessHandle::destroyForcibly);
        }
        started.clear();
    }

    private static String host(int i) {
        return "127.93.71." + i;
    }

    private static void report(String what, List<Long> nanos) {
        List<Long> sorted = nanos.stream().sorted().toList();
        System.out.printf(
                Locale.ROOT,
                "%-44s best %.3f s, worst %.3f s%n",
                what,
                sorted.get(0) / 1e9,
                sorted.get(sorted.size() - 1) / 1e9);
    }
}
