package dev.hearsay.lab;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the explainer tells about the scene is true, whichever peer the reader makes the forger. */
@Tag("slow")
class StrangersTest {

    static IntStream forgers() {
        return IntStream.range(0, Strangers.PEERS);
    }

    @ParameterizedTest
    @MethodSource("forgers")
    void the_forger_is_cut_out_and_the_next_block_reaches_all_others(int forger) {
        // LabJson reads no escapes, and summaries quote the topic.
        Map<String, Object> story = LabJson.object(Lab.strangers(forger).replace("\\\"", "'"));
        List<Set<Integer>> holders = new ArrayList<>();
        Map<Integer, List<Object>> standings = new HashMap<>();
        Map<Integer, List<Object>> forgersLinks = new HashMap<>();
        for (Object each : (List<?>) requireNonNull(story.get("events"))) {
            Map<?, ?> event = (Map<?, ?>) each;
            boolean valid = Boolean.TRUE.equals(event.get("valid"));
            switch (String.valueOf(event.get("kind"))) {
                case "block" -> {
                    if (valid) {
                        holders.add(new HashSet<>(Set.of(number(event, "peer"))));
                    }
                }
                case "has" -> holders.get(holders.size() - 1).add(number(event, "peer"));
                case "copy" -> assertTrue(valid || number(event, "from") == forger, "forwarded: " + event);
                case "opinion" -> append(standings, number(event, "peer"), event, "standing");
                default -> {
                    int a = number(event, "a");
                    int b = number(event, "b");
                    if (a == forger || b == forger) {
                        append(forgersLinks, a == forger ? b : a, event, "state");
                    } else {
                        assertFalse("closed".equals(event.get("state")), "honest peers hung up: " + event);
                    }
                }
            }
        }

        assertEquals(
                List.of(Strangers.PEERS, Strangers.PEERS - 1),
                holders.stream().map(Set::size).toList());
        assertFalse(holders.get(1).contains(forger));
        assertEquals(forgersLinks.keySet(), standings.keySet());
        standings.forEach((peer, seen) ->
                assertEquals(List.of("GOOD", "NO_MESH", "NO_GOSSIP", "NO_PUBLISH", "GRAYLISTED"), seen, "p" + peer));
        forgersLinks.forEach((peer, seen) -> assertEquals("closed", seen.get(seen.size() - 1), "p" + peer));
        List<Object> witnessed = requireNonNull(forgersLinks.get(number(story, "witness")));
        assertEquals(List.of("mesh", "open", "closed"), witnessed.subList(witnessed.size() - 3, witnessed.size()));
    }

    @Test
    void a_forger_that_is_no_peer_is_refused() {
        assertEquals(
                "forger '30': must be 0 to 29",
                assertThrows(IllegalArgumentException.class, () -> Lab.strangers(30))
                        .getMessage());
        assertThrows(IllegalArgumentException.class, () -> Lab.strangers(-1));
    }

    @Test
    void javascript_gives_the_same_events_and_trace_as_the_jvm() throws IOException, InterruptedException {
        assertEquals(
                Lab.strangers(14) + "\n" + Lab.strangers(0),
                EngineScript.run("console.log(engine.strangers(14)); console.log(engine.strangers(0));"));
    }

    private static void append(Map<Integer, List<Object>> lists, int peer, Map<?, ?> event, String field) {
        lists.computeIfAbsent(peer, key -> new ArrayList<>()).add(requireNonNull(event.get(field)));
    }

    private static int number(Map<?, ?> object, String field) {
        return ((Number) requireNonNull(object.get(field))).intValue();
    }
}
