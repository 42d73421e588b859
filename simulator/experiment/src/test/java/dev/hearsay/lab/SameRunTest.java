package dev.hearsay.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Prng;
import dev.hearsay.experiment.run.Incident;
import dev.hearsay.experiment.run.RunResult;
import dev.hearsay.experiment.run.ScenarioRun;
import dev.hearsay.experiment.run.TraceOptions;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioFile;
import dev.hearsay.lab.LabAction.Deed;
import dev.hearsay.seeds.Seeded;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;

/** Whatever a visitor does, the run on the page, the run of its link and its scenario agree. */
@Tag("slow")
class SameRunTest {
    private static final int NODES = 6;
    private static final int STEP_MILLIS = 100;
    private static final int STEPS = 8;
    private static final List<String> PROTOCOLS = List.of("swim", "push", "pull", "push-pull", "push-then-pull");

    /** A process's state after a line of a scenario's story, numbered as in {@link Records#PROCESS}. */
    private static final Map<String, Integer> STATES =
            Map.of("** start", 0, "** resume", 0, "** pause", 1, "** crash", 2);

    @Seeded(60)
    void theRunItsLinkAndItsScenarioAgree(long seed) {
        Random random = new Random(Prng.mix(seed));
        String settings = LabJson.of(
                Map.of("protocol", PROTOCOLS.get((int) (seed % PROTOCOLS.size())), "n", NODES, "seed", seed));
        List<String> actions = actions(random);
        String all = "[" + String.join(",", actions) + "]";
        String link = Lab.link(settings, all);

        // The page acts at each action's moment, and a link's actions wait for theirs.
        Run seen = Lab.create(settings);
        List<double[]> records = new ArrayList<>();
        for (String action : actions) {
            records.add(seen.advance(LabAction.of(action).at(), Records.MAX_RECORDS));
            actOrBeRefused(seen, action);
        }
        records.add(seen.advance(STEPS * STEP_MILLIS, Records.MAX_RECORDS));
        LabLink.Parsed parsed = LabLink.parse(link);
        assertEquals(List.of(), parsed.problems(), link);
        Run shared = new Run(parsed.settings());
        parsed.actions().forEach(action -> shared.act(LabJson.of(action.toMap())));
        shared.advance(STEPS * STEP_MILLIS, Records.MAX_RECORDS);
        assertEquals(seen.hash(), shared.hash(), link);

        String scenario = Lab.scenario(settings, all);
        for (int node = 0; node < NODES; node++) {
            assertEquals(statesOnThePage(records, node), statesInTheScenario(scenario, node), "n" + node + scenario);
        }
    }

    /** Returns actions in the order of time. They overlap, share moments, and name nodes twice and out of order. */
    private static List<String> actions(Random random) {
        List<String> actions = new ArrayList<>();
        for (int step = 1; step < STEPS; step++) {
            for (int i = random.nextInt(5); i > 0; i--) {
                Deed deed = Deed.values()[random.nextInt(Deed.values().length)];
                List<Integer> nodes = new ArrayList<>();
                for (int count = deed.meansNodes() ? 1 + random.nextInt(NODES - 1) : 0; count > 0; count--) {
                    nodes.add(random.nextInt(NODES));
                }
                actions.add(String.format(
                        Locale.ROOT,
                        "{\"at\":%d,\"do\":\"%s\",\"nodes\":%s,\"value\":%f}",
                        step * STEP_MILLIS,
                        deed.text,
                        nodes,
                        random.nextInt(50_000_000) / 1e6));
            }
        }
        return actions;
    }

    private static void actOrBeRefused(Run run, String action) {
        String before = run.hash();
        try {
            run.act(action);
        } catch (IllegalStateException _) {
            assertEquals(before, run.hash(), "a refused action has changed the run: " + action);
        }
    }

    /** Returns the state of a node's process between each two steps. */
    private static List<Integer> statesOnThePage(List<double[]> records, int node) {
        List<Integer> states = running();
        for (double[] some : records) {
            for (int i = 0; i < some.length; i += Records.STRIDE) {
                if (some[i] == Records.PROCESS && some[i + 2] == node) {
                    change(states, some[i + 1], (int) some[i + 3]);
                }
            }
        }
        return states;
    }

    private static List<Integer> statesInTheScenario(String text, int node) {
        Scenario scenario =
                ScenarioFile.read("lab.yaml", text.replace("cluster: {", "cluster: {watch: n" + node + ", "));
        Duration end = Duration.ofMillis(STEPS * STEP_MILLIS);
        RunResult result =
                ScenarioRun.replay(scenario, scenario.seed(), new TraceOptions(end, end, List.of()), _ -> {});
        assertEquals(Optional.empty(), result.violation(), text);
        List<Integer> states = running();
        for (Incident incident : result.story()) {
            if (STATES.containsKey(incident.text())) {
                change(states, incident.seconds() * 1000, STATES.get(incident.text()));
            }
        }
        return states;
    }

    private static List<Integer> running() {
        return new ArrayList<>(Collections.nCopies(STEPS, 0));
    }

    private static void change(List<Integer> states, double millis, int state) {
        Collections.fill(states.subList((int) Math.round(millis / STEP_MILLIS), STEPS), state);
    }
}
