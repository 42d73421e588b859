package dev.hearsay.bench.sharding;

import static dev.hearsay.bench.sharding.Callers.nowMillis;

import dev.hearsay.bench.Machine;
import dev.hearsay.bench.sharding.Callers.Call;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** One part of {@link EntityBench} for one system. Prints each figure as a name, a tab and a number. */
final class EntityTrial {
    static final int IDLE_CARTS = Integer.getInteger("entities", 1_000_000);

    private static final int CARTS = 4096;
    private static final int MEMBERS = 3;
    private static final int FIRST_PORT = 8000;
    private static final int HANDLER_MILLIS = 5;
    private static final int STEADY_RATE = 200;
    private static final int OPEN_LOADS = 512;

    private final String system;
    private final Carts carts;
    private final PrintStream out;
    private final List<CartMember> members = new ArrayList<>();
    private final Callers callers = new Callers(this::call);

    private EntityTrial(String system, PrintStream out) throws ReflectiveOperationException {
        this.system = system;
        this.carts = ShardingBench.carts(system);
        this.out = out;
    }

    /** Takes the system's name, and "timed" or "heap". The members end with this process. */
    public static void main(String[] args) throws IOException, InterruptedException, ReflectiveOperationException {
        // The caller's threads would keep a failed run alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            // A member that is still starting would not notice this process's end.
            ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly);
            Runtime.getRuntime().halt(1);
        });
        EntityTrial trial = new EntityTrial(args[0], ShardingBench.separateOutput());
        if (args[1].equals("heap")) {
            trial.heap();
        } else {
            trial.start();
            trial.rate();
            trial.deploy();
        }
        Runtime.getRuntime().halt(0);
    }

    private void start() throws IOException, InterruptedException {
        List<String> seeds = addresses(IntStream.range(FIRST_PORT, FIRST_PORT + MEMBERS));
        for (int i = 0; i < MEMBERS; i++) {
            members.add(CartMember.start(system, FIRST_PORT + i, seeds));
        }
        for (CartMember member : members) {
            member.awaitReady();
        }
        carts.connect(seeds);
        load(0, CARTS);
    }

    private static List<String> addresses(IntStream ports) {
        return ports.mapToObj(port -> "127.0.0.1:" + port).toList();
    }

    private void rate() {
        var _ = callers.callsPerSecond(4_000);
        print("requests a second, " + Callers.COUNT + " callers", callers.callsPerSecond(8_000));
    }

    /** Replaces the oldest member last, so that Pekko's coordinator moves only once. */
    private void deploy() throws IOException, InterruptedException {
        long began = nowMillis();
        List<Call> calls = callers.underSteadyLoad(STEADY_RATE, () -> {
            for (int i = MEMBERS - 1; i >= 0; i--) {
                CartMember old = members.get(i);
                CartMember successor = CartMember.start(
                        system, old.port() + MEMBERS, addresses(members.stream().mapToInt(CartMember::port)));
                successor.awaitReady();
                Thread.sleep(3_000);
                old.shutDown();
                members.set(i, successor);
            }
            Thread.sleep(3_000);
        });
        long[] millis = calls.stream().mapToLong(Call::millis).sorted().toArray();
        print("p99 in a deploy, ms", (double) millis[millis.length * 99 / 100]);
        print("longest request in it, ms", (double) millis[millis.length - 1]);
        print("failed requests in it", (double)
                calls.stream().filter(Call::failed).count());
        print("its length, s", (nowMillis() - began) / 1_000.0);
    }

    /** One member sends to itself. The first carts come before the baseline, to make what every partition or shard needs. */
    private void heap() throws InterruptedException {
        var _ = carts.serve(FIRST_PORT, addresses(IntStream.of(FIRST_PORT)));
        load(0, CARTS);
        long before = Machine.heapUsed();
        load(CARTS, CARTS + IDLE_CARTS);
        print("bytes of heap for an idle entity", (Machine.heapUsed() - before) / (double) IDLE_CARTS);
    }

    private void load(int first, int end) throws InterruptedException {
        Semaphore open = new Semaphore(OPEN_LOADS);
        AtomicInteger failures = new AtomicInteger();
        for (int i = first; i < end && failures.get() == 0; i++) {
            int cart = i;
            open.acquire();
            // The second attempt is for a cluster that is still forming.
            var _ = carts.add(cart, 0)
                    .exceptionallyCompose(failure -> carts.add(cart, 0))
                    .whenComplete((items, failure) -> {
                        if (failure != null && failures.getAndIncrement() == 0) {
                            failure.printStackTrace();
                        }
                        open.release();
                    });
        }
        open.acquire(OPEN_LOADS);
        if (failures.get() > 0) {
            throw new IllegalStateException(failures + " carts have failed to load");
        }
    }

    private CompletableFuture<Call> call() {
        int cart = SlowDatabase.between(0, CARTS - 1);
        long began = nowMillis();
        return carts.add(cart, HANDLER_MILLIS)
                .orTimeout(10, TimeUnit.SECONDS)
                .handle((items, failure) -> new Call(cart, nowMillis() - began, failure != null));
    }

    private void print(String name, double value) {
        out.println(name + "\t" + value);
    }
}
