package dev.hearsay.bench.pool;

import dev.hearsay.bench.LoopbackAgent;
import dev.hearsay.bench.Machine;
import dev.hearsay.core.Address;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * {@code bench/run large-pool [SECONDS] [MEMBERS...]}: one real agent in a pool whose other members a {@link World} plays.
 * The pools are joined one after the other and then watched at the same time. Needs Linux, and one open file a member.
 */
public final class LargePool implements AutoCloseable {
    /** A churn of 1 % an hour: a member lives for 100 hours. */
    private static final double LIFE_SECONDS = 100 * 3_600;

    /** A newcomer's early exchanges of the whole list are over by then. */
    private static final int SETTLING_SECONDS = 50;

    /** Two replacements among 10,000. */
    private static final int DEFAULT_SECONDS = 72;

    private static final int COMPLETE_WITHIN_SECONDS = 30;
    private static final int FIRST_NETWORK = 40;

    private final int members;
    private final MeasuredAgent agent;
    private final World world;
    private final Map<String, String> figures = new LinkedHashMap<>();
    private long heapAlone;

    private LargePool(int members, int network) throws IOException {
        this.members = members;
        Address address = Address.ipv4(127, network, 0, 1, LoopbackAgent.PORT);
        agent = new MeasuredAgent(address);
        world = new World(address);
    }

    public static void main(String[] args) throws Exception {
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : DEFAULT_SECONDS;
        List<String> sizes = args.length > 1 ? List.of(args).subList(1, args.length) : List.of("1000", "10000");
        List<LargePool> pools = new ArrayList<>();
        try {
            for (String size : sizes) {
                LargePool pool = new LargePool(Integer.parseInt(size), FIRST_NETWORK + pools.size());
                pools.add(pool);
                pool.join();
            }
            watch(pools, "first " + SETTLING_SECONDS + " s", 0, SETTLING_SECONDS);
            watch(pools, "next " + seconds + " s", SETTLING_SECONDS, seconds);
            for (LargePool pool : pools) {
                pool.finish();
            }
            for (String name : pools.get(0).figures.keySet()) {
                System.out.printf("%-32s", name);
                pools.forEach(pool -> System.out.printf("%10s", pool.figures.get(name)));
                System.out.println();
            }
        } finally {
            pools.forEach(LargePool::close);
        }
    }

    private void join() throws Exception {
        Address seed = world.start(members - 1);
        awaitListed(List.of());
        heapAlone = agent.heapBytes();
        long began = System.nanoTime();
        agent.join(seed);
        awaitListed(world.names());
        note("members", "%,d", members);
        note("joined and complete, s", "%.2f", Machine.seconds(began));
        System.err.printf(
                "%d members: process %d, dashboard at http://%s/%n", members, agent.pid(), agent.httpAddress());
    }

    /** Lets members come and go for so many seconds, and notes the processor time of each agent. */
    private static void watch(List<LargePool> pools, String phase, int from, int seconds)
            throws IOException, InterruptedException {
        long[] before = new long[pools.size()];
        for (int i = 0; i < before.length; i++) {
            before[i] = Machine.cpuNanos(pools.get(i).agent.pid());
        }
        long began = System.nanoTime();
        for (int second = from; second < from + seconds; second++) {
            for (LargePool pool : pools) {
                while (pool.world.replaced() < (double) pool.members * second / LIFE_SECONDS) {
                    pool.world.replaceOne();
                }
            }
            TimeUnit.SECONDS.sleep(1);
        }
        for (int i = 0; i < before.length; i++) {
            long used = Machine.cpuNanos(pools.get(i).agent.pid()) - before[i];
            pools.get(i).note("millicores, " + phase, "%.1f", used / 1e6 / Machine.seconds(began));
        }
    }

    private void finish() throws Exception {
        note("members replaced", "%d", world.replaced());
        note("resident, MB", "%.0f", Machine.residentBytes(agent.pid()) / 1e6);
        awaitListed(world.names());
        note("heap above a lone agent's, MB", "%.1f", (agent.heapBytes() - heapAlone) / 1e6);
        note("./hearsay members, s", "%.2f", agent.listingSeconds());
    }

    private void awaitListed(List<String> names) throws Exception {
        long began = System.nanoTime();
        while (!agent.others().equals(Set.copyOf(names))) {
            if (Machine.seconds(began) > COMPLETE_WITHIN_SECONDS) {
                throw new IllegalStateException(
                        "the agent does not list exactly the " + names.size() + " members that run");
            }
            TimeUnit.MILLISECONDS.sleep(50);
        }
    }

    private void note(String name, String format, Number value) {
        figures.put(name, String.format(Locale.ROOT, format, value));
    }

    @Override
    public void close() {
        world.close();
        agent.close();
    }
}
