package dev.hearsay.gossipsub.router;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Prng;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.Explanation.Standing;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.seeds.Seeded;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Inputs in any order, on several topics, with verdicts that come late or twice. */
class RandomInputsTest {
    private static final List<String> PEERS = List.of("a", "b", "c", "d", "e", "f", "g");
    private static final List<String> TOPICS = List.of("x", "y", "z");
    private static final Footprint BOUNDS = new Footprint(12, 3000, 4, 2);

    /** P is a peer, T a topic, M a message id and O an option of a connection. */
    private static final List<String> COMMANDS = List.of(
            "connect P O O O on T T",
            "connect P O record on x y z",
            "disconnect P",
            "leave T",
            "publish T M",
            "report P bad",
            "wait 1",
            "wait 1",
            "wait 1",
            "wait 70",
            "traffic T 2 30 P",
            "P: subscribe T T",
            "P: unsubscribe T",
            "P: graft T T",
            "P: graft T",
            "P: prune T 3 P P",
            "P: ihave T M M",
            "P: iwant M M",
            "P: idontwant M",
            "P: message T M",
            "P: message T M large by P",
            "P: valid T M large",
            "P: invalid T M");

    private final Set<String> joined = new HashSet<>();
    private final List<String> answers = new ArrayList<>();

    @Seeded(value = 5, full = 10)
    void theRouterStaysConsistentAndRepeatsItself(long seed) {
        assertEquals(play(seed), play(seed));
    }

    private List<String> play(long seed) {
        joined.clear();
        answers.clear();
        Prng random = new Prng(seed);
        Script script = new Script();
        script.config.mesh(2, 3, 4).bounds(BOUNDS).seed(seed % 5 == 0).floodPublish(seed % 2 == 0);
        List<String> all = new ArrayList<>();
        for (int step = 0; step < 500; step++) {
            String command = next(random);
            List<String> effects = script.run(command);
            all.addAll(effects);
            effects.forEach(effect -> expectAnswer(command, effect));
            check(script, command);
        }
        return all;
    }

    private void expectAnswer(String command, String effect) {
        List<String> words = List.of(effect.split(" "));
        if (effect.startsWith("verify ")) {
            String arrival = words.get(3) + " " + words.get(1);
            answers.addAll(List.of("verified " + arrival, "verified " + arrival, "drop " + arrival + " BAD_SIGNATURE"));
        } else if (effect.startsWith("validate ")) {
            String arrival = command.substring("verified ".length());
            answers.addAll(List.of(
                    "accept " + arrival,
                    "drop " + arrival + " REJECTED",
                    "drop " + arrival + " VALIDATION_QUEUE_FULL"));
        }
        if (effect.startsWith("verify ")) {
            // The script keeps only the latest copy from each sender, and this one is not verified yet.
            answers.removeIf(("accept " + words.get(3) + " " + words.get(1))::equals);
        }
    }

    private String next(Prng random) {
        String topic = pick(random, TOPICS);
        if (random.below(4) == 0 && joined.add(topic)) {
            return "join " + topic + " " + 10 * random.below(2);
        }
        if (!answers.isEmpty() && random.below(3) == 0) {
            return answers.remove(random.below(answers.size()));
        }
        StringBuilder text = new StringBuilder();
        for (char letter : pick(random, COMMANDS).toCharArray()) {
            text.append(
                    switch (letter) {
                        case 'P' -> pick(random, PEERS);
                        case 'T' -> pick(random, TOPICS);
                        case 'M' -> "m" + random.below(15);
                        case 'O' ->
                            pick(
                                    random,
                                    List.of("outbound", "outbound", "direct", "seed", "1.0", "1.1", "crowded", "-"));
                        default -> String.valueOf(letter);
                    });
        }
        String command = text.toString();
        if (command.startsWith("leave ")) {
            joined.remove(command.substring("leave ".length()));
        }
        // A later copy would replace the one that the script holds for an outstanding verdict.
        answers.removeIf(answer -> answer.startsWith("accept ") && command.contains("valid "));
        return command;
    }

    private void check(Script script, String command) {
        Router router = script.router();
        assertTrue(router.footprint().isWithin(BOUNDS), command);
        for (String topic : TOPICS) {
            List<PeerId> mesh = router.mesh(topic);
            assertEquals(mesh.size(), new HashSet<>(mesh).size(), command);
            assertTrue(router.subscribers(topic).containsAll(mesh), command);
            assertTrue(joined.contains(topic) || mesh.isEmpty(), command);
            assertTrue(!command.startsWith("wait") || mesh.size() <= 4, command);
        }
        for (String peer : PEERS) {
            Explanation explanation = script.explain(peer);
            double sum = explanation.terms().stream()
                    .mapToDouble(Explanation.Term::points)
                    .sum();
            assertEquals(explanation.score(), sum, 1e-6, command);
            assertTrue(explanation.decisions().size() <= 16, command);
            assertTrue(!script.isConnected(peer) || explanation.standing() != Standing.UNKNOWN, command);
        }
    }

    private static String pick(Prng random, List<String> choices) {
        return choices.get(random.below(choices.size()));
    }
}
