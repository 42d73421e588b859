package dev.hearsay.experiment.survivable;

import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Lifecycle;
import dev.hearsay.api.Seeds;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.survivable.Script.Action;
import dev.hearsay.experiment.survivable.Script.Fault.Kind;
import dev.hearsay.experiment.survivable.Script.Pace;
import dev.hearsay.experiment.survivable.Script.Trait;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import dev.hearsay.sim.cluster.StoreCopy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Starts the processes of a script with their network, disks, names, heaps and seeds. A faulty rollout gets one of them wrong. */
final class Platform implements AutoCloseable {
    /** How many keys the cluster has before a faulty rollout. */
    static final int KEYS = 200;

    /** Has room for about half of those keys. */
    private static final StateConfig SMALL_HEAP = StateConfig.DEFAULTS.with(config -> config.maxBytes = 24_000);

    private static final String READY_NAME = Application.NAME + "-ready";

    private final Script script;
    private final Dice dice;
    private final List<Integer> replicas;
    private final SimulatedClusters clusters;
    private final String balancer;

    /** The machines whose processes have started since the fault began. */
    private final Set<Integer> newcomers = new TreeSet<>();

    private Kind fault = Kind.NONE;
    private boolean installed;

    Platform(Script script) {
        this.script = script;
        this.dice = new Dice(~script.seed());
        this.replicas = Script.machines(script.steps(), Action.START, Action.START_AND_ABORT).stream()
                .distinct()
                .toList();
        Setup setup = script.setup();
        StateConfig state = script.hasFault(Kind.FULL_STATE) ? WriteFaults.LITTLE_ROOM : StateConfig.DEFAULTS;
        SimulatedClustersBuilder builder = SimulatedClusters.of(
                        Collections.max(Script.machines(script.steps(), Action.values()))
                                + 1
                                + Proxies.machines(script))
                .seed(script.seed())
                .bootstrapWaits()
                .tolerate(Bugs::isPlanned)
                .network(Network.lan().withBandwidth(setup.megabits() * 1_000_000L / Byte.SIZE))
                .voters(LockedIncrements.voters(script))
                .durable(machine -> setup.hasStores())
                .stateOf(machine -> fault == Kind.SMALLER_HEAP ? SMALL_HEAP : state)
                .tags(machine -> replicas.contains(machine) ? Map.of("role", Application.NAME) : Map.of());
        this.clusters = (script.pace().equals(Pace.INSTANT) ? builder : builder.callbackThreads()).start();
        if (setup.tcp()) {
            clusters.simulation().tcp().enable(false);
        }
        if (setup.hasStores()) {
            for (int machine = 0; machine < clusters.size(); machine++) {
                clusters.delaySaves(machine, Duration.ofMillis(setup.saveMillis()));
            }
        }
        this.balancer = clusters.loadBalancer(() -> dice.pick(endpoints()));
        clusters.dns(this::lookUp);
    }

    SimulatedClusters clusters() {
        return clusters;
    }

    /** The machines of later replicas refuse connections, and so play the broken pods of a corrected rollout. */
    private List<Integer> lookUp(String name) {
        if (name.equals(READY_NAME)) {
            return endpoints().stream()
                    .filter(machine -> clusters.cluster(machine).lifecycle().phase() == Lifecycle.Phase.READY)
                    .toList();
        }
        return script.correctsRollout() && !installed ? replicas : endpoints();
    }

    /** Returns the replicas that run, ready or not. Lagging DNS lists only the new ones, which is the worst case. */
    private List<Integer> endpoints() {
        return replicas.stream()
                .filter(machine -> clusters.simulation().node(machine).isUp())
                .filter(machine -> fault != Kind.DNS_LAGS || newcomers.contains(machine))
                .toList();
    }

    /** The cluster exists, so later processes need not bootstrap one. */
    void onInstalled() {
        installed = true;
    }

    /** Begins a fault of the platform, or ends it with {@code NONE}. */
    void setFault(Kind kind) {
        fault = kind;
        newcomers.clear();
        replicas.forEach(machine -> clusters.failLookups(machine, kind == Kind.DNS_FAILS));
    }

    /** Starts a process, and returns the action that gives its member the seeds. */
    Runnable start(int machine) {
        if (script.setup().hasStores() && script.has(Trait.LOSES_DISKS)) {
            clusters.restoreStore(machine, StoreCopy.EMPTY);
        }
        Cluster cluster = fault == Kind.DUPLICATE_NAME && newcomers.isEmpty()
                ? clusters.restartAs(machine, script.fault().victim())
                : clusters.restart(machine);
        newcomers.add(machine);
        if (fault == Kind.FIREWALL) {
            List<Integer> others =
                    replicas.stream().filter(each -> !newcomers.contains(each)).toList();
            clusters.heal().partition(List.copyOf(newcomers), others);
        }
        if (installed && script.has(Trait.NEVER_BOOTSTRAPS_AGAIN)) {
            cluster.lifecycle().bootstrap(Bootstrap.NEVER);
        } else if (!installed && script.seeding() == Script.Seeding.ALL_REPLICAS) {
            // A list of all replicas names future ones too, so the first replicas may be a minority of it.
            cluster.lifecycle().bootstrap(Bootstrap.ALWAYS);
        } else if (script.setup().majority()) {
            cluster.lifecycle().bootstrap(Bootstrap.MAJORITY);
        }
        Seeds seeds = Seeds.of(seeds());
        return () -> cluster.seeds(seeds);
    }

    private List<String> seeds() {
        return switch (script.seeding()) {
            case SEPARATE_MEMBER, FIRST_REPLICA -> List.of(clusters.address(0));
            case ALL_REPLICAS ->
                script.machines(Action.START).stream()
                        .distinct()
                        .map(clusters::address)
                        .toList();
            case DNS_NAME -> {
                String readyName = script.correctsRollout() ? "ready=" + READY_NAME + "/" : "";
                yield List.of(fault == Kind.LOAD_BALANCER ? balancer : readyName + Application.NAME);
            }
        };
    }

    @Override
    public void close() {
        clusters.close();
    }
}
