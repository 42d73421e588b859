package dev.hearsay.node.arrival;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.core.Prng;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Five members with random seeds and state files start in random order, perhaps in a split. Then something happens to them.
 * Each time, they end ready, in one cluster, and with the last write.
 */
@Tag("slow")
class RandomSeedsTest {
    private static final int MEMBERS = 5;

    enum Event {
        /** Some are killed, and return. */
        RESTARTS,
        /** All lose power, and return. */
        POWER_CUT,
        /** All but one leave, and that one restarts with a write that only it has. */
        SCALE_DOWN,
        /** A seed has missed a change of the key, and all return from a power cut. */
        STALE_KEY,
        /** Two members still list seeds that are gone, and all return from a power cut. */
        OLD_SEED_LISTS
    }

    private Random random;
    private String[] seeds;
    private Deployment site;

    @Seeded(value = 4, full = 20)
    @ParameterizedTest
    @EnumSource
    void membersEndInOneClusterWithTheData(Event event, RandomSeeds runs) {
        for (long seed : runs) {
            random = new Random(Prng.mix(seed) + event.ordinal());
            boolean hasThreeSeeds = event == Event.STALE_KEY || event == Event.OLD_SEED_LISTS;
            seeds = hasThreeSeeds ? threeSeeds(event) : connectingSeeds();
            // This member is a seed where there are three, and has a file unless members only restart.
            int keeper = random.nextInt(hasThreeSeeds ? 3 : MEMBERS);
            int files = event == Event.RESTARTS && random.nextBoolean() ? 0 : random.nextInt(32) | 1 << keeper;
            String story = event + ", seeds " + Arrays.toString(seeds) + ", files " + Integer.toBinaryString(files);
            site = new Deployment(
                    SimulatedClusters.of(MEMBERS).seed(seed).durable(machine -> (files >> machine & 1) == 1),
                    Bootstrap.AUTO);

            firstStart(event);
            site.write(keeper, "first").assertOneClusterOf(site.running, "first start: " + story);
            Set<Integer> expected = happen(event, keeper);
            site.after(300).assertOneClusterOf(expected, story);
            site.clusters.close();
        }
    }

    private void firstStart(Event event) {
        if (event == Event.OLD_SEED_LISTS) {
            // Lists grow old in a running cluster.
            start(List.of(0, 1, 2));
            start(List.of(3, 4));
        } else {
            start(shuffled());
        }
        site.after(90);
    }

    /** Returns the members that must be ready in the end. */
    private Set<Integer> happen(Event event, int keeper) {
        List<Integer> all = shuffled();
        Set<Integer> expected = new TreeSet<>(all);
        switch (event) {
            case RESTARTS -> {
                List<Integer> some = all.subList(0, 1 + random.nextInt(MEMBERS - 1));
                some.forEach(site::kill);
                start(some);
            }
            case SCALE_DOWN -> {
                all.stream().filter(machine -> machine != keeper).forEach(site::stop);
                site.write(keeper, "last");
                var _ = random.nextBoolean() ? site.stop(keeper) : site.powerOff(keeper);
                start(List.of(keeper));
                expected = Set.of(keeper);
            }
            case STALE_KEY -> {
                int stale = (keeper + 1 + random.nextInt(2)) % 3;
                all.forEach(site::powerOff);
                site.clusters.wrongKey(stale, true);
                start(all);
                expected.remove(stale);
            }
            case POWER_CUT, OLD_SEED_LISTS -> {
                all.forEach(site::powerOff);
                start(all);
            }
        }
        return expected;
    }

    private void start(List<Integer> machines) {
        if (random.nextBoolean()) {
            site.isolate(shuffled().stream().limit(2).mapToInt(each -> each).toArray());
        }
        machines.forEach(machine -> site.after(random.nextInt(20)).start(machine, seeds[machine]));
        site.after(30).heal();
    }

    private List<Integer> shuffled() {
        List<Integer> all = new ArrayList<>(IntStream.range(0, MEMBERS).boxed().toList());
        Collections.shuffle(all, random);
        return all;
    }

    private String[] threeSeeds(Event event) {
        return IntStream.range(0, MEMBERS)
                .mapToObj(machine -> event == Event.OLD_SEED_LISTS && machine >= 3
                        ? "n" + random.nextInt(3) + ",gone,retired"
                        : "n0,n1,n2")
                .toArray(String[]::new);
    }

    /** Draws up to three seeds for each member until they connect all. A machine has two names, like a name and an address. */
    private String[] connectingSeeds() {
        boolean same = random.nextInt(3) == 0;
        int[] lists = new int[MEMBERS];
        do {
            Arrays.setAll(
                    lists,
                    machine -> same && machine > 0
                            ? lists[0]
                            : random.ints(1 + random.nextInt(3), 0, MEMBERS).reduce(0, (set, one) -> set | 1 << one));
        } while (!connect(lists));
        return IntStream.of(lists)
                .mapToObj(list -> names(list, same || random.nextBoolean() ? "n" : "host"))
                .toArray(String[]::new);
    }

    private static boolean connect(int[] lists) {
        int reached = 1;
        for (int step = 0; step < MEMBERS * MEMBERS; step++) {
            int group = lists[step % MEMBERS] | 1 << step % MEMBERS;
            reached |= (group & reached) == 0 ? 0 : group;
        }
        return Integer.bitCount(reached) == MEMBERS;
    }

    private static String names(int list, String prefix) {
        return IntStream.range(0, MEMBERS)
                .filter(machine -> (list >> machine & 1) == 1)
                .mapToObj(machine -> prefix + machine)
                .collect(Collectors.joining(","));
    }
}
