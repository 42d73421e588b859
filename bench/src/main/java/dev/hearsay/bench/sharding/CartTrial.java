package dev.hearsay.bench.sharding;

import static dev.hearsay.bench.sharding.Callers.nowMillis;

import dev.hearsay.bench.sharding.Callers.Call;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.stream.IntStream;

/** The callers and the operator of one system. Prints each figure as a name, a tab and a value. */
final class CartTrial {
    private static final int CARTS = 4096;
    private static final int SLOW_CART = 0;
    private static final int MEMBERS = 3;
    private static final int STEADY_RATE = 60;
    private static final int FIRST_PORT = 8000;
    private static final int LEAST_MILLIS = 5;
    private static final int MOST_MILLIS = 20;

    private final String system;
    private final Carts carts;
    private final PrintStream out;
    private final Deque<CartMember> members = new ArrayDeque<>();
    private final AtomicIntegerArray acknowledged = new AtomicIntegerArray(CARTS);
    private final Callers callers = new Callers(this::call);

    private CartTrial(String system, PrintStream out) throws ReflectiveOperationException {
        this.system = system;
        this.carts = ShardingBench.carts(system);
        this.out = out;
    }

    /** Takes the system's name. */
    public static void main(String[] args) throws IOException, InterruptedException, ReflectiveOperationException {
        // The caller's threads would keep a failed run alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        });
        CartTrial trial = new CartTrial(args[0], ShardingBench.separateOutput());
        try {
            trial.start();
            trial.rate();
            trial.slowKey();
            trial.rollingUpdate();
            trial.kill();
        } finally {
            trial.members.forEach(member -> member.process().destroyForcibly());
        }
        Runtime.getRuntime().halt(0);
    }

    private void start() throws IOException {
        for (int i = 0; i < MEMBERS; i++) {
            members.add(CartMember.start(system, FIRST_PORT + i, seeds(FIRST_PORT)));
        }
        for (CartMember member : members) {
            member.awaitReady();
        }
        long ready = nowMillis();
        carts.connect(seeds(FIRST_PORT));
        var _ = countLostItems();
        print("from ready until all keys answer", (nowMillis() - ready) + " ms");
    }

    private static List<String> seeds(int firstPort) {
        return IntStream.range(0, MEMBERS)
                .mapToObj(i -> "127.0.0.1:" + (firstPort + i))
                .toList();
    }

    private void rate() {
        var _ = callers.callsPerSecond(3_000);
        double rate = callers.callsPerSecond(8_000);
        double allowed = Math.min(Callers.COUNT, MEMBERS * Carts.CONCURRENCY) * 2_000.0 / (LEAST_MILLIS + MOST_MILLIS);
        print(
                "requests a second, " + Callers.COUNT + " callers (share of what the waits allow)",
                String.format(Locale.ROOT, "%.0f (%.2f)", rate, rate / allowed));
    }

    private void slowKey() throws IOException, InterruptedException {
        List<Call> calls = callers.underSteadyLoad(STEADY_RATE, () -> {
            for (int i = 0; i < 3; i++) {
                carts.add(SLOW_CART, 2_000).join();
                Thread.sleep(2_000);
            }
        });
        print("beside one key that takes 2 s", describe(calls));
    }

    private void rollingUpdate() throws IOException, InterruptedException {
        List<Call> calls = callers.underSteadyLoad(STEADY_RATE, () -> {
            for (int i = 0; i < MEMBERS; i++) {
                CartMember old = members.getFirst();
                members.add(CartMember.start(system, old.port() + MEMBERS, seeds(old.port())));
                members.getLast().awaitReady();
                Thread.sleep(5_000);
                old.shutDown();
                members.remove(old);
            }
            Thread.sleep(3_000);
        });
        print("rolling update", describe(calls) + ", " + countLostItems() + " items lost");
    }

    private void kill() throws IOException, InterruptedException {
        List<String> owners = IntStream.range(0, CARTS).mapToObj(carts::owner).toList();
        List<Call> calls = callers.underSteadyLoad(STEADY_RATE, () -> {
            members.removeLast().process().destroyForcibly();
            Thread.sleep(8_000);
        });
        int lost = countLostItems();
        List<Call> unmoved = calls.stream()
                .filter(call -> owners.get(call.cart()).equals(carts.owner(call.cart())))
                .toList();
        print("`kill -9`, keys that did not move", describe(unmoved));
        print("`kill -9`, all keys", describe(calls) + ", " + lost + " items lost from memory");
    }

    private CompletableFuture<Call> call() {
        int cart = SlowDatabase.between(SLOW_CART + 1, CARTS - 1);
        long began = nowMillis();
        return carts.add(cart, SlowDatabase.between(LEAST_MILLIS, MOST_MILLIS))
                .orTimeout(10, TimeUnit.SECONDS)
                .handle((items, failure) -> {
                    if (failure == null) {
                        acknowledged.incrementAndGet(cart);
                    }
                    return new Call(cart, nowMillis() - began, failure != null);
                });
    }

    /** Reads every cart, and returns how many acknowledged items have gone missing since the last count. */
    private int countLostItems() {
        Semaphore readers = new Semaphore(512);
        List<CompletableFuture<Integer>> reads = new ArrayList<>();
        for (int cart = 0; cart < CARTS; cart++) {
            readers.acquireUninterruptibly();
            reads.add(read(cart, 10).whenComplete((items, failure) -> readers.release()));
        }
        int lost = 0;
        for (int cart = 0; cart < CARTS; cart++) {
            int items = reads.get(cart).join();
            lost += Math.max(0, acknowledged.getAndSet(cart, items) - items);
        }
        return lost;
    }

    private CompletableFuture<Integer> read(int cart, int retries) {
        CompletableFuture<Integer> items = carts.add(cart, 0);
        return retries == 0 ? items : items.exceptionallyCompose(failure -> read(cart, retries - 1));
    }

    private static String describe(List<Call> calls) {
        long[] millis = calls.stream().mapToLong(Call::millis).sorted().toArray();
        return calls.stream().filter(Call::failed).count() + " of " + millis.length + " failed, p99 "
                + millis[millis.length * 99 / 100] + " ms";
    }

    private void print(String name, String value) {
        out.println(name + "\t" + value);
    }
}
