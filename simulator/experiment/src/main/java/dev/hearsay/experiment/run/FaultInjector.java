package dev.hearsay.experiment.run;

import static dev.hearsay.experiment.run.ScenarioCluster.only;

import dev.hearsay.core.Prng;
import dev.hearsay.experiment.scenario.Fault;
import dev.hearsay.experiment.scenario.Fault.Action;
import dev.hearsay.experiment.scenario.MemberSelector;
import dev.hearsay.experiment.scenario.NetworkPlan;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import dev.hearsay.sim.Cut;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.StoreCopy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;

/** Applies a scenario's faults, and undoes them. */
final class FaultInjector {
    private static final BitSet NOBODY = new BitSet();
    private static final double MINUTE_NANOS = 60e9;

    private final ScenarioCluster cluster;
    private final long seed;
    private final Operations operations;
    private final Map<Integer, Duration> clockErrors = new TreeMap<>();
    private final List<UnaryOperator<Network>> networkChanges = new ArrayList<>();

    FaultInjector(ScenarioCluster cluster, long seed) {
        this.cluster = cluster;
        this.seed = seed;
        this.operations = new Operations(cluster);
    }

    /** Schedules all faults. */
    void schedule() {
        List<Fault> faults = cluster.scenario.faults();
        for (int i = 0; i < faults.size(); i++) {
            Fault fault = faults.get(i);
            // Each fault has its own random numbers, so that changing one leaves the others as they are.
            Prng random = new Prng(Prng.mix(seed ^ Prng.mix(i + 1L)));
            Injection injection = injection(fault.action(), random);
            for (Duration at : fault.when().beginnings()) {
                cluster.processes.at(at.toNanos(), () -> inject(fault, injection));
            }
        }
    }

    /** Begins a fault; what it returns ends it. */
    private interface Injection {
        Runnable begin(long until);
    }

    private void inject(Fault fault, Injection injection) {
        cluster.note(fault.text());
        long until = cluster.now() + fault.when().lasting().toNanos();
        Runnable undo = injection.begin(until);
        if (fault.when().ends()) {
            cluster.processes.at(until, () -> {
                cluster.note("end of " + fault.text());
                undo.run();
            });
        }
    }

    private BitSet choose(MemberSelector who, Prng random) {
        return choose(who, NOBODY, random);
    }

    private BitSet choose(MemberSelector who, BitSet other, Prng random) {
        return who.choose(cluster.scenario.members(), other, random);
    }

    private Injection injection(Action action, Prng random) {
        return switch (action) {
            case Fault.Crash crash -> {
                BitSet who = choose(crash.who(), random);
                yield until -> starting(cluster.kill(who, false));
            }
            case Fault.PowerOff off -> {
                BitSet who = choose(off.who(), random);
                yield until -> starting(cluster.kill(who, true));
            }
            case Fault.Restart restart -> {
                BitSet who = choose(restart.who(), random);
                yield once(until -> cluster.start(who, restart.elsewhere()));
            }
            case Fault.Leave leave -> {
                BitSet who = choose(leave.who(), random);
                yield until -> starting(cluster.stop(who, true));
            }
            case Fault.Pause pause -> {
                BitSet who = choose(pause.who(), random);
                yield until -> standStill(who, "pause");
            }
            case Fault.Block block -> {
                BitSet who = choose(block.who(), random);
                yield until -> touching(
                        cluster.toEach(who, "block", cluster.sim::block),
                        Kind.BLOCK,
                        "was blocked",
                        members -> cluster.toEach(members, "unblock", cluster.sim::unblock));
            }
            case Fault.BreakStreams streams -> {
                BitSet who = choose(streams.who(), random);
                yield once(until -> cluster.toEach(who, "streams break", cluster.sim::breakStreams));
            }
            case Fault.RollingRestart rolling -> {
                int[] order = choose(rolling.who(), random).stream().toArray();
                yield once(until -> operations.roll(rolling, order, 0, until));
            }
            case Fault.Churn churn -> {
                int[] among = choose(churn.who(), random).stream().toArray();
                yield once(until -> churn(churn, among, random, until));
            }
            case Fault.Pauses pauses -> {
                BitSet who = choose(pauses.who(), random);
                yield until -> {
                    LongConsumer end = cluster.truth.expose(who);
                    who.stream().forEach(member -> pauseLater(pauses, member, random, until));
                    return () -> end.accept(cluster.now());
                };
            }
            default -> action.needsLibrary() ? libraryInjection(action, random) : networkInjection(action, random);
        };
    }

    private Injection libraryInjection(Action action, Prng random) {
        SimulatedClusters fixture = cluster.library().fixture;
        return switch (action) {
            case Fault.FullRestart restart -> {
                BitSet who = choose(restart.who(), random);
                BitSet first = choose(restart.first(), random);
                BitSet empty = choose(restart.empty(), random);
                yield until -> {
                    cluster.stop(who, restart.leave());
                    return () -> operations.startInRandomOrder(who, first, empty, restart.apart(), random);
                };
            }
            case Fault.WrongKeyRollout rollout -> {
                BitSet who = choose(rollout.who(), random);
                yield until -> new WrongKeyRollout(
                                cluster,
                                who,
                                member -> touching(
                                        ScenarioCluster.only(member), Kind.WRONG_KEY, "had a wrong key", members -> {}))
                        .begin();
            }
            case Fault.Scale scale -> until -> operations.scale(scale);
            case Fault.Replace replace -> {
                BitSet who = choose(replace.who(), random);
                yield until -> operations.replace(who);
            }
            case Fault.Restore restore -> {
                Map<Integer, StoreCopy> copies = operations.copyAt(restore.copiedAt(), choose(restore.who(), random));
                yield until -> operations.restore(copies);
            }
            case Fault.Job job -> {
                BitSet who = choose(job.who(), random);
                yield until -> operations.runJobs(who);
            }
            case Fault.ForceLeave force -> {
                BitSet who = choose(force.who(), random);
                yield once(until -> operations.forceLeave(who));
            }
            case Fault.SetClock clock ->
                onApplications(
                        choose(clock.who(), random),
                        Kind.CLOCK,
                        index -> moveClock(index, clock.by()),
                        index -> moveClock(index, clock.by().negated()));
            case Fault.RejectTasks reject ->
                onApplications(
                        choose(reject.who(), random),
                        Kind.REJECTED_TASKS,
                        index -> fixture.rejectTasks(index, true),
                        index -> fixture.rejectTasks(index, false));
            case Fault.DelayTasks delay ->
                onApplications(
                        choose(delay.who(), random),
                        Kind.SLOW_TASKS,
                        index -> fixture.delayTasks(index, delay.by()),
                        index -> fixture.delayTasks(index, Duration.ZERO));
            case Fault.Flood flood -> {
                BitSet who = choose(flood.who(), random);
                yield until -> {
                    Runnable end = slow(who, flood.input()).begin(until);
                    new CallFlood(cluster.library(), who).run(cluster.now(), until);
                    return end;
                };
            }
            case Fault.DropConnections drop -> {
                BitSet who = choose(drop.who(), random);
                yield once(until -> cluster.processes
                        .disturb(
                                Kind.DROPPED_CONNECTIONS,
                                cluster.toEach(who, "connections dropped", fixture::dropConnections))
                        .run());
            }
            default -> throw new IllegalStateException("nobody knows how to do " + action);
        };
    }

    private void moveClock(int member, Duration by) {
        cluster.library().fixture.setClock(member, clockErrors.merge(member, by, Duration::plus));
    }

    /** Returns a fault above the protocol, which excuses no verdict about a member. */
    private Injection onApplications(BitSet who, Kind kind, IntConsumer begin, IntConsumer end) {
        return until -> {
            who.stream().forEach(begin);
            Runnable over = cluster.processes.disturb(kind, who);
            return () -> {
                who.stream().forEach(end);
                over.run();
            };
        };
    }

    private Injection networkInjection(Action action, Prng random) {
        return switch (action) {
            case Fault.Partition partition -> {
                BitSet one = choose(partition.one(), random);
                BitSet other = choose(partition.other(), one, random);
                yield until -> cut(cluster.sim.cuts()::partition, one, other);
            }
            case Fault.Cut cut -> {
                BitSet named = choose(cut.from().isRest() ? cut.to() : cut.from(), random);
                BitSet other = choose(cut.from().isRest() ? cut.from() : cut.to(), named, random);
                yield cut.from().isRest()
                        ? until -> cut(cluster.sim.cuts()::oneWay, other, named)
                        : until -> cut(cluster.sim.cuts()::oneWay, named, other);
            }
            case Fault.KillProxy kill -> {
                BitSet who = choose(kill.who(), random);
                yield until -> killProxies(who);
            }
            case Fault.CutLink link -> {
                BitSet one = choose(link.one(), random);
                BitSet other = choose(link.other(), one, random);
                yield until -> cutLinks(one, other);
            }
            case Fault.Degrade degrade ->
                onEach(
                        choose(degrade.who(), random),
                        Kind.LOSS,
                        "lost packets",
                        index -> cluster.sim.degrade(index, degrade.in(), degrade.out()),
                        index -> cluster.sim.degrade(index, 0, 0));
            case Fault.Slow slow -> slow(choose(slow.who(), random), slow.input());
            case Fault.Drift drift ->
                onEach(
                        choose(drift.who(), random),
                        Kind.DRIFT,
                        "had a clock that drifted",
                        index -> cluster.sim.drift(index, drift.ppm()),
                        index -> cluster.sim.drift(index, 0));
            case Fault.ChangeNetwork network -> until -> changeNetwork(network.change());
            default -> throw new IllegalStateException("nobody knows how to do " + action);
        };
    }

    private Injection slow(BitSet who, Duration input) {
        return onEach(
                who,
                Kind.SLOW,
                "was slow",
                index -> cluster.sim.slow(index, input),
                index -> cluster.sim.slow(index, Duration.ZERO));
    }

    /** Returns a fault that has no end, or that ends by itself. */
    private static Injection once(LongConsumer action) {
        return until -> {
            action.accept(until);
            return () -> {};
        };
    }

    private Runnable starting(BitSet victims) {
        return () -> cluster.start(victims, false);
    }

    private Runnable standStill(BitSet who, String text) {
        return touching(
                cluster.toEach(who, text, cluster.sim::pause),
                Kind.PAUSE,
                "stood still",
                paused -> cluster.toEach(paused, "resume", cluster.sim::resume));
    }

    /** Returns a fault that begins and ends on each of these machines. */
    private Injection onEach(BitSet who, Kind kind, String what, IntConsumer begin, IntConsumer end) {
        return until -> {
            who.stream().forEach(begin);
            return touching(who, kind, what, members -> members.stream().forEach(end));
        };
    }

    /**
     * Marks these members as faulty, with {@code what} as the reason in the result. The returned action ends the fault.
     */
    private Runnable touching(BitSet members, Kind kind, String what, Consumer<BitSet> end) {
        LongConsumer release = cluster.truth.touch(members, kind, what);
        Runnable over = cluster.processes.disturb(kind, members);
        return () -> {
            end.accept(members);
            over.run();
            release.accept(cluster.now());
        };
    }

    private Runnable cut(BiFunction<Collection<SimNode>, Collection<SimNode>, Cut> how, BitSet from, BitSet to) {
        Cut cut = how.apply(nodes(from), nodes(to));
        BitSet touched = (BitSet) from.clone();
        touched.or(to);
        return touching(touched, Kind.CUT, "was cut off", members -> cut.heal());
    }

    private Runnable cutLinks(BitSet some, BitSet others) {
        List<Runnable> ends = new ArrayList<>();
        some.stream()
                .forEach(one -> others.stream().filter(other -> other != one).forEach(other -> {
                    BitSet both = only(one);
                    both.set(other);
                    ends.add(cluster.sim.cuts().link(one, other)::heal);
                    ends.add(cluster.processes.disturb(Kind.CUT_LINK, both));
                }));
        return () -> ends.forEach(Runnable::run);
    }

    private Runnable killProxies(BitSet who) {
        List<Cut> cuts = who.stream().mapToObj(cluster.sim.tcp()::killProxy).toList();
        BitSet bothSides = new BitSet();
        bothSides.set(0, cluster.sim.nodes().size());
        return touching(bothSides, Kind.CUT, "was cut off", members -> cuts.forEach(Cut::heal));
    }

    private List<SimNode> nodes(BitSet indexes) {
        return indexes.stream().mapToObj(cluster.sim::node).toList();
    }

    // ---- what goes on for a while

    /** Crashes one of them at the next moment of a Poisson process, and so on; each starts again, also after the end. */
    private void churn(Fault.Churn churn, int[] among, Prng random, long until) {
        long at = cluster.now() + exponential(MINUTE_NANOS / churn.perMinute(), random);
        if (at < until) {
            cluster.processes.at(at, () -> {
                BitSet ended = cluster.kill(only(among[random.below(among.length)]), false);
                cluster.processes.at(cluster.now() + churn.down().toNanos(), () -> cluster.start(ended, false));
                churn(churn, among, random, until);
            });
        }
    }

    /** Pauses a process now and then, at random moments. */
    private void pauseLater(Fault.Pauses pauses, int member, Prng random, long until) {
        long at = cluster.now() + exponential((double) pauses.every().toNanos(), random);
        if (at < until) {
            cluster.processes.at(at, () -> pause(pauses, member, random, until));
        }
    }

    private void pause(Fault.Pauses pauses, int member, Prng random, long until) {
        long shortest = pauses.shortest().toNanos();
        long span = pauses.longest().toNanos() - shortest;
        long lasting = shortest + (long) (span * even(random));
        if (cluster.node(member).isPaused()) {
            pauseLater(pauses, member, random, until);
            return;
        }
        Runnable resume = standStill(only(member), "pause for " + lasting / 1_000_000 + " ms");
        cluster.processes.at(cluster.now() + lasting, () -> {
            resume.run();
            pauseLater(pauses, member, random, until);
        });
    }

    /** Draws uniformly from above 0 up to 1, the same on every JVM. */
    private static double even(Prng random) {
        return ((random.nextInt() >>> 1) + 1) * 0x1p-31;
    }

    /** Draws from the exponential distribution with that mean. */
    private static long exponential(double mean, Prng random) {
        return (long) (-StrictMath.log(even(random)) * mean);
    }

    // ---- the network between all

    /**
     * Adds a change to the network. The active changes apply to the scenario's network in the order in which they
     * began.
     */
    private Runnable changeNetwork(UnaryOperator<Network> change) {
        networkChanges.add(change);
        applyNetwork();
        BitSet all = new BitSet();
        all.set(0, cluster.sim.nodes().size());
        Runnable over = cluster.processes.disturb(Kind.NETWORK, all);
        return () -> {
            networkChanges.remove(change);
            applyNetwork();
            over.run();
        };
    }

    private void applyNetwork() {
        NetworkPlan plan = cluster.scenario.network();
        cluster.sim.network(changed(plan.base()));
        for (NetworkPlan.Between between : plan.between()) {
            Network there = between.change().apply(plan.base());
            cluster.sim.network(between.one(), between.other(), changed(there));
        }
    }

    private Network changed(Network usual) {
        Network network = usual;
        for (UnaryOperator<Network> change : networkChanges) {
            network = change.apply(network);
        }
        return network;
    }
}
