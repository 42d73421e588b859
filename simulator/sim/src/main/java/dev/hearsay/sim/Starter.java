package dev.hearsay.sim;

import dev.hearsay.core.Config;
import dev.hearsay.core.Node;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.sim.table.Beliefs;
import dev.hearsay.sim.table.SharedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Sets machines up, and starts processes on them. */
final class Starter {
    private final Engine engine;
    private final SimulationBuilder settings;
    private final Beliefs beliefs = new Beliefs();
    private final @Nullable SharedTable[] tables;
    private boolean roomForAll = true;

    Starter(Engine engine, SimulationBuilder settings) {
        this.engine = engine;
        this.settings = settings;
        this.tables = new @Nullable SharedTable[settings.nodes];
        if (settings.timeline != null) {
            settings.timeline.attach(engine, settings);
        }
        for (int i = 0; i < settings.nodes; i++) {
            // A monotonic clock may have any origin. Different ones expose code that compares two machines' clocks.
            long origin = Prng.mix(settings.seed ^ Prng.mix(i + 1L)) >>> 24;
            engine.add(new SimNode(i, engine.nextAddress(), origin, settings.durable.test(i)));
        }
    }

    /** Starts every process. */
    void startAll() {
        List<MemberClaim> everybody = new ArrayList<>();
        for (SimNode node : engine.nodes()) {
            boot(node);
            Node core = begin(node);
            if (settings.warm) {
                everybody.add(core.self().claim());
            }
        }
        // Nodes read all claims. Copies lie side by side in memory, the originals each inside its node.
        List<MemberClaim> known = everybody.stream()
                .map(c -> new MemberClaim(c.node(), c.incarnation(), c.address(), c.meta(), c.versions(), c.state()))
                .toList();
        boolean copied = settings.warm && onlyTablesLearn(everybody);
        for (SimNode node : engine.nodes()) {
            if (copied && node.index() > 0) {
                startAsCopy(node);
            } else {
                engine.command(node, "start", (core, now, out) -> core.start(known, now, out));
            }
        }
    }

    /**
     * Returns whether entering these members only fills shared tables: no timeline sees the joins, and no restart is
     * awaited.
     */
    private boolean onlyTablesLearn(List<MemberClaim> everybody) {
        return settings.tables == null
                && settings.timeline == null
                && roomForAll
                && everybody.stream().allMatch(claim -> settings.peers.restartNanos(claim.meta()) == 0);
    }

    /** Starts a node with the members that the first node has entered. Entering them at every node takes n² steps. */
    private void startAsCopy(SimNode node) {
        engine.command(node, "start", (core, now, out) -> {
            Objects.requireNonNull(tables[node.index()]).fill(node.name(), now);
            if (core.members() instanceof CheckedTable checked) {
                checked.filled(tables.length);
            }
            // Any known member makes the start a warm one.
            core.start(List.of(core.self().claim()), now, out);
        });
    }

    /** Returns false if it is certain that no table has an entry that passes the test. */
    boolean mayBelieve(Predicate<Member> test) {
        return tables[0] == null || beliefs.anyMatch(test);
    }

    /** Sets the monotonic clock of a machine that is new, or has lost its power. */
    void boot(SimNode node) {
        if (settings.uptimes != null) {
            node.clock().boot(settings.uptimes.apply(node.index()).toNanos(), engine.now());
        }
    }

    /** Starts a process that knows nobody yet. */
    void start(SimNode node) {
        begin(node);
        engine.command(node, "start", (core, now, out) -> core.start(now, out));
    }

    private Node begin(SimNode node) {
        MemberTable plain = settings.tables == null ? sharedTable(node) : settings.tables.apply(node);
        Invariants checked = engine.invariants();
        MemberTable table = checked == null ? plain : new CheckedTable(plain, node, checked);
        Config config = settings.configs.apply(node);
        roomForAll &= config.maxMembers() >= tables.length;
        Node core = settings.makeNode(node, config, table, engine);
        SimProcess process = new SimProcess(engine, node, core);
        node.begin(process);
        long now = node.localTime(engine.now());
        core.state().onClock(settings.wallMillis(node, engine.now()), now);
        node.disk().ifPresent(disk -> disk.restore(core, now, process));
        if (settings.timeline != null) {
            settings.timeline.prepare(node).on(core, now, process);
        }
        node.hasHad(core.self().incarnation());
        return core;
    }

    private MemberTable sharedTable(SimNode node) {
        SharedTable before = tables[node.index()];
        if (before != null) {
            before.close();
        }
        SharedTable table = new SharedTable(beliefs);
        tables[node.index()] = table;
        return table;
    }
}
