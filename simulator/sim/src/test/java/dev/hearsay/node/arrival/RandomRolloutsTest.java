package dev.hearsay.node.arrival;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.core.Prng;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Rollouts of the manual's deployments with one fault, which ends after up to two minutes. The platform stops an old member
 * only while enough others are ready. No member is ever ready without the data, no stop reports a loss, and the rollout
 * ends. So do a scale-down and a teardown after it.
 */
@Tag("slow")
class RandomRolloutsTest {
    enum Fault {
        NONE,
        /** The new members cannot reach the old ones. */
        FIREWALL,
        /** The new members' look-ups fail. */
        DNS,
        /** The new members have an old key. */
        STALE_KEY,
        KILL,
        PAUSE,
        POWER_LOSS,
        /** All machines lose power, so the platform starts nothing. The members have state files. */
        POWER_CUT
    }

    private enum Platform {
        /** Starts new pods beside the old ones, and may change their number. */
        DEPLOYMENT,
        STATEFUL_SET,
        HOSTS
    }

    @Seeded(value = 3, full = 15)
    @ParameterizedTest
    @EnumSource
    void rolloutKeepsTheDataAndEnds(Fault fault, RandomSeeds runs) {
        for (long seed : runs) {
            new Rollout(fault, seed).run();
        }
    }

    private static final class Rollout {
        private final Fault fault;
        private final Random random;
        private final Platform platform;
        private final boolean hasFiles;
        private final int wanted;
        private final String seeds;
        private final String story;
        private final Deployment site;
        private final Deque<Integer> old = new ArrayDeque<>();
        private final Set<Integer> fresh = new TreeSet<>();
        private List<Integer> victims = List.of();
        private boolean faulty;

        Rollout(Fault fault, long seed) {
            this.fault = fault;
            random = new Random(Prng.mix(seed) + fault.ordinal());
            platform = Platform.values()[Math.floorMod(seed, 3)];
            hasFiles = fault == Fault.POWER_CUT || (platform != Platform.DEPLOYMENT && random.nextBoolean());
            IntStream.range(0, 2 + random.nextInt(3)).forEach(old::add);
            wanted = platform == Platform.DEPLOYMENT ? 1 + random.nextInt(6) : old.size();
            seeds = platform != Platform.HOSTS ? "ready=ready/pods" : wanted == 2 ? "host0,host1" : "host0,host1,host2";
            story = platform + (hasFiles ? " with files" : "") + " from " + old.size() + " to " + wanted + ", " + fault;
            site = new Deployment(SimulatedClusters.of(10).seed(seed).durable(_ -> hasFiles), Bootstrap.AUTO);
        }

        void run() {
            site.form(old.size(), seeds);
            roll();
            site.after(120).assertOneClusterOf(fresh, story);
            site.assertNobodyWasEmpty(story);

            // Among hosts, the first three are the seeds.
            int last = List.copyOf(fresh).get(random.nextInt(Math.min(fresh.size(), 3)));
            fresh.stream().filter(machine -> machine != last).forEach(this::stop);
            if (hasFiles) {
                site.write(last, "last");
                stop(last);
                site.start(last, seeds).after(120).assertOneClusterOf(Set.of(last), "scaled down: " + story);
            }
            stop(last);
            assertTrue(site.report(last).lastMember(), story);
            site.clusters.close();
        }

        private void roll() {
            boolean hitsNewMembers = fault == Fault.FIREWALL || fault == Fault.DNS || fault == Fault.STALE_KEY;
            // A sole member without a file does not survive a crash.
            int steps = old.size() - (wanted == 1 ? 1 : 0);
            int oldAtFault = old.size() - (hitsNewMembers ? 0 : random.nextInt(steps));
            int endsAt = -1;
            for (int second = 0; second < 900 && (faulty || !old.isEmpty() || fresh.size() < wanted); second++) {
                if (endsAt < 0 && old.size() == oldAtFault) {
                    beginFault();
                    endsAt = second + 20 + random.nextInt(100);
                } else if (second == endsAt) {
                    endFault();
                }
                if (!(faulty && fault == Fault.POWER_CUT)) {
                    advance();
                }
                site.after(1);
            }
            assertEquals(List.of(), List.copyOf(old), () -> "the rollout never ends: " + story);
        }

        private void advance() {
            boolean surges = platform == Platform.DEPLOYMENT;
            while (surges && fresh.size() < wanted && site.running.size() <= wanted) {
                launch(4 + fresh.size());
            }
            if (!old.isEmpty() && !victims.contains(old.peek()) && site.ready.size() >= wanted + (surges ? 1 : 0)) {
                int machine = old.pop();
                stop(machine);
                if (!surges) {
                    launch(machine);
                }
            }
        }

        private void stop(int machine) {
            ShutdownReport report = site.stop(machine).after(1).report(machine);
            assertFalse(report.lostData(), () -> "n" + machine + " reports a loss: " + story + ": " + report);
        }

        private void launch(int machine) {
            fresh.add(machine);
            if (faulty && fault == Fault.FIREWALL) {
                site.heal().isolate(fresh.stream().mapToInt(each -> each).toArray());
            }
            site.clusters.failLookups(machine, faulty && fault == Fault.DNS);
            site.clusters.wrongKey(machine, faulty && fault == Fault.STALE_KEY);
            site.start(machine, seeds);
        }

        private void beginFault() {
            faulty = true;
            victims = switch (fault) {
                case KILL, PAUSE, POWER_LOSS -> List.of(old.getLast());
                case POWER_CUT -> List.copyOf(site.running);
                case NONE, FIREWALL, DNS, STALE_KEY -> List.of();
            };
            for (int victim : victims) {
                site.unready(victim);
                var _ = switch (fault) {
                    case KILL -> site.clusters.crash(victim);
                    case PAUSE -> site.clusters.pause(victim);
                    default -> site.clusters.powerOff(victim);
                };
            }
        }

        private void endFault() {
            faulty = false;
            site.heal();
            fresh.forEach(machine -> site.clusters.failLookups(machine, false).wrongKey(machine, false));
            for (int victim : victims) {
                if (fault == Fault.PAUSE) {
                    site.clusters.resume(victim);
                    site.ready.add(victim);
                } else {
                    site.start(victim, seeds);
                }
            }
            victims = List.of();
        }
    }
}
