package dev.hearsay.agent.cli.sim;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.gossipsub.sim.Attack;
import dev.hearsay.gossipsub.sim.AttackRun;
import dev.hearsay.gossipsub.sim.Defense;
import dev.hearsay.gossipsub.sim.Deliveries;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** What {@code hearsay sim run} does with a GossipSub attack: runs it against each defense, and compares them. */
record AttackReport(Attack attack, int honestPeers, int seconds, long seed) {
    private static final String ROW = "%-16s %9s %10s %10s %10s %15s%n";

    /** Runs the attack, and returns whether scoring held. Text appears row by row, as each run ends. */
    boolean run(PrintStream out, boolean json, PrintStream progress) {
        if (!json) {
            out.printf(
                    Locale.ROOT,
                    "%s: %d honest peers, %d Sybils, an attack of %d s of virtual time, seed %d%n%s%n%n",
                    attack.scenario(),
                    honestPeers,
                    AttackRun.SYBILS_PER_HONEST_PEER * honestPeers,
                    seconds,
                    seed,
                    attack.about());
            out.printf(ROW, "", "lost", "median", "p99", "slowest", "Sybils in mesh");
        }
        List<Map<String, Object>> runs = new ArrayList<>();
        String problem = "";
        try {
            for (Defense defense : Defense.values()) {
                out.flush();
                progress.println(
                        "run " + (runs.size() + 1) + " of " + Defense.values().length + ": " + defense.label());
                AttackRun run = AttackRun.of(attack, defense, honestPeers, seconds, seed);
                runs.add(fields(defense, run));
                if (!json) {
                    print(out, defense, run);
                }
                if (defense == Defense.SCORED && (run.deliveries().lost() > 0 || run.honestGraylisted() > 0)) {
                    problem = "with scoring, " + run.deliveries().lost() + " deliveries were lost and "
                            + run.honestGraylisted() + " honest peers graylisted";
                }
            }
        } catch (AssertionError e) {
            problem = "an invariant broke: " + e.getMessage();
        }
        if (json) {
            out.println(GoJson.show(document(runs, problem)));
        } else {
            out.println();
            out.println(
                    problem.isEmpty()
                            ? "As expected: with scoring, nothing was lost and no honest peer was graylisted."
                            : "Not as expected: " + problem + ".");
        }
        return problem.isEmpty();
    }

    private static void print(PrintStream out, Defense defense, AttackRun run) {
        Deliveries deliveries = run.deliveries();
        out.printf(
                ROW,
                defense.label(),
                deliveries.lost() == 0 ? "none" : String.format(Locale.ROOT, "%.2f %%", run.lostPercent()),
                deliveries.delayMillis(0.5) + " ms",
                deliveries.delayMillis(0.99) + " ms",
                deliveries.delayMillis(1) + " ms",
                Math.round(100 * run.sybilShare()) + " %");
    }

    private Map<String, Object> document(List<Map<String, Object>> runs, String problem) {
        return object(
                "scenario", attack.scenario(),
                "honest_peers", honestPeers,
                "sybils", AttackRun.SYBILS_PER_HONEST_PEER * honestPeers,
                "seconds", seconds,
                "seed", seed,
                "runs", runs,
                "passed", problem.isEmpty(),
                "problem", problem);
    }

    private static Map<String, Object> fields(Defense defense, AttackRun run) {
        return object(
                "defense", defense.name().toLowerCase(Locale.ROOT),
                "due", run.deliveries().due(),
                "lost", run.deliveries().lost(),
                "median_ms", run.deliveries().delayMillis(0.5),
                "p99_ms", run.deliveries().delayMillis(0.99),
                "slowest_ms", run.deliveries().delayMillis(1),
                "sybil_share", run.sybilShare(),
                "honest_graylisted", run.honestGraylisted(),
                "trace_hash", Long.toHexString(run.traceHash()));
    }
}
