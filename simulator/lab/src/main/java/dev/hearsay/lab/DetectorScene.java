package dev.hearsay.lab;

import dev.hearsay.core.Bounds;
import dev.hearsay.core.Config;
import dev.hearsay.core.Event;
import dev.hearsay.core.HeartbeatConfig;
import dev.hearsay.core.membership.Member;
import dev.hearsay.sim.Latency;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One cluster for each failure detector, on a network with jitter. In each cluster, the same machine loses its power. */
final class DetectorScene implements Simulation.Listener {
    private static final int MEMBERS = 10;
    private static final int VICTIM = 1;
    private static final int STEP_MILLIS = 100;
    private static final int CRASH_MILLIS = 60_000;
    private static final int END_MILLIS = 90_000;

    private final Simulation sim;
    private int falseSuspicions;
    private long suspectedAfter = -1;

    private DetectorScene(HeartbeatConfig detector, int jitter, int seed) {
        sim = Simulation.of(MEMBERS)
                .seed(seed)
                // Guard connections would take part in the detection.
                .config(Config.lan().toBuilder().guards(0).heartbeats(detector).build())
                .network(new Network(Latency.uniform(Duration.ofMillis(1), Duration.ofMillis(1L + jitter)), 0, 0))
                .warm()
                .unchecked()
                .start();
    }

    /** See {@link Lab#detectors}. */
    static String json(int jitter, int timeout, int threshold, int seed) {
        Bounds.range("jitter", jitter, 0, 5_000);
        Bounds.range("timeout", timeout, 1_000, 20_000);
        // The default pause would keep phi at zero until the crash.
        HeartbeatConfig phi = HeartbeatConfig.DEFAULTS
                .withDetector(HeartbeatConfig.Detector.HEARTBEAT)
                .withThreshold(threshold)
                .withAcceptablePause(Duration.ZERO);
        Map<String, Object> scene = new LinkedHashMap<>();
        scene.put("step", STEP_MILLIS);
        scene.put("crash", CRASH_MILLIS);
        scene.put("end", END_MILLIS);
        scene.put("swim", new DetectorScene(HeartbeatConfig.DEFAULTS, jitter, seed).run());
        scene.put("timeout", new DetectorScene(phi.withTimeout(Duration.ofMillis(timeout)), jitter, seed).run());
        scene.put("phi", new DetectorScene(phi, jitter, seed).run());
        return LabJson.of(scene);
    }

    private Map<String, Object> run() {
        List<Integer> mistakes = new ArrayList<>();
        List<Integer> verdicts = new ArrayList<>();
        List<Double> phi = new ArrayList<>();
        String victim = sim.node(VICTIM).name();
        int failedAfter = -1;
        sim.listen(this);
        for (int millis = 0; millis <= END_MILLIS; millis += STEP_MILLIS) {
            if (millis == CRASH_MILLIS) {
                sim.powerOff(VICTIM);
            }
            mistakes.add(falseSuspicions);
            int informed = countVerdicts(victim);
            verdicts.add(informed);
            if (failedAfter < 0 && millis >= CRASH_MILLIS && informed == MEMBERS - 1) {
                failedAfter = millis - CRASH_MILLIS;
            }
            sim.command(
                    0,
                    "read phi",
                    (node, now, out) -> phi.add(node.phi(victim, now).orElse(-1)));
            sim.run(Duration.ofMillis(STEP_MILLIS));
        }
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("falseSuspicions", mistakes);
        result.put("verdicts", verdicts);
        result.put("phi", phi);
        result.put("suspectedAfter", suspectedAfter);
        result.put("failedAfter", failedAfter);
        return result;
    }

    @Override
    public void onEvent(SimNode node, Event event) {
        long sinceCrash = sim.now().toMillis() - CRASH_MILLIS;
        if (event instanceof Event.MemberSuspected suspected
                && suspected.accuser().equals(node.name())) {
            if (!hasCrashed(suspected.member().name())) {
                falseSuspicions++;
            } else if (suspectedAfter < 0) {
                suspectedAfter = sinceCrash;
            }
        }
    }

    private int countVerdicts(String victim) {
        int count = 0;
        for (SimNode node : sim.nodes()) {
            Member seen = node.isUp() ? node.sees(victim) : null;
            count += seen != null && !seen.state().live() ? 1 : 0;
        }
        return count;
    }

    private boolean hasCrashed(String name) {
        return name.equals(sim.node(VICTIM).name()) && !sim.node(VICTIM).isUp();
    }
}
