package dev.hearsay.experiment.fuzz;

import dev.hearsay.core.Prng;
import dev.hearsay.experiment.Dice;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Moves some scenarios to TCP. It has random numbers of its own, so the rest of a scenario does not depend on it. */
final class RandomTransport {
    private RandomTransport() {}

    /** Draws the transport. With proxies, some pauses and blocks become dead proxies, if the workloads allow cuts. */
    static void draw(long number, Map<String, Object> root, List<Object> faults, boolean allowsCuts) {
        Dice dice = new Dice(Prng.mix(number + 0x7C9));
        if (!dice.chance(20)) {
            return;
        }
        boolean proxied = dice.chance(50);
        ScenarioTree.section(root, "network").put("transport", proxied ? "proxied" : "tcp");
        if (proxied && allowsCuts) {
            faults.replaceAll(fault ->
                    fault instanceof Map<?, ?> keys && dice.chance(70) ? withDeadProxy(keys) : fault);
        }
    }

    private static Object withDeadProxy(Map<?, ?> fault) {
        Map<Object, Object> changed = new LinkedHashMap<>();
        fault.forEach(
                (key, value) -> changed.put(key.equals("pause") || key.equals("block") ? "kill-proxy" : key, value));
        return changed;
    }
}
