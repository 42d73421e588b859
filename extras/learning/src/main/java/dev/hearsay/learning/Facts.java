package dev.hearsay.learning;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.hearsay.api.State;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.learning.HeldVersions.Version;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What members state about models in shared state. Values are words with spaces between them. Readers ignore further words, further
 * fields of a word, and malformed facts.
 *
 * <pre>
 * hearsay.model/MODEL                 LAYOUT VERSION AGE BYTES SAMPLES STAGE CALLS   the first two in hexadecimal
 * hearsay.score/MODEL|METRIC|MEMBER   AGE:VALUE AGE:VALUE ...                        a fact of the judge, the latest last
 * </pre>
 *
 * <p>A placeholder has the word {@code PLACEHOLDER} instead of the calls.
 */
final class Facts {
    private static final String MODEL = "hearsay.model/";
    private static final String SCORE = "hearsay.score/";
    private static final String SEPARATOR = "|";
    private static final String PLACEHOLDER = "PLACEHOLDER";
    private static final int MAX_NAME_BYTES = 64;

    private Facts() {}

    /** Returns the name of a model or metric, or throws {@link IllegalArgumentException} if it cannot be part of a key. */
    static String checkName(String what, String name) {
        if (!isName(name)) {
            throw new IllegalArgumentException(what + " is '" + Tensor.printable(name) + "': must be 1 to "
                    + MAX_NAME_BYTES + " bytes of UTF-8, without " + SEPARATOR + " and control characters");
        }
        return name;
    }

    private static boolean isName(String name) {
        return !name.isEmpty()
                && name.getBytes(UTF_8).length <= MAX_NAME_BYTES
                && !name.contains(SEPARATOR)
                && name.codePoints()
                        .noneMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE);
    }

    static CompletableFuture<Void> announce(State state, String model, Version version, long calls) {
        HexFormat hex = HexFormat.of();
        String text = hex.toHexDigits(version.layout().hash()) + " " + hex.toHexDigits(version.id()) + " "
                + version.age() + " " + version.tensors().size() + " " + version.samples() + " "
                + version.stage().name() + " " + (version.placeholder() ? PLACEHOLDER : calls);
        return state.fact(MODEL + model, text.getBytes(UTF_8));
    }

    static CompletableFuture<Void> withdraw(State state, String model) {
        return state.removeFact(MODEL + model);
    }

    static @Nullable Offer offer(StateView view, String member, String model) {
        String[] words = words(view, member, model);
        try {
            return words.length < 6
                    ? null
                    : new Offer(
                            member,
                            HexFormat.fromHexDigitsToLong(words[0]),
                            HexFormat.fromHexDigitsToLong(words[1]),
                            Long.parseLong(words[2]),
                            Long.parseLong(words[3]),
                            Math.max(0, Long.parseLong(words[4])),
                            Stage.valueOf(words[5]),
                            words.length > 6 && words[6].equals(PLACEHOLDER));
        } catch (IllegalArgumentException malformed) {
            return null;
        }
    }

    /** Returns how far a member says that it has come; {@link Progress#NONE} if it does not say. */
    static Progress progress(StateView view, String member, String model) {
        String[] words = words(view, member, model);
        try {
            return words.length < 7 || words[6].equals(PLACEHOLDER)
                    ? Progress.NONE
                    : new Progress(Long.parseLong(words[6]), Long.parseLong(words[4]));
        } catch (NumberFormatException malformed) {
            return Progress.NONE;
        }
    }

    private static String[] words(StateView view, String member, String model) {
        byte[] fact = view.facts(member).get(MODEL + model);
        return fact == null ? new String[0] : new String(fact, UTF_8).split(" ", -1);
    }

    static String scorePrefix(String model) {
        return SCORE + model + SEPARATOR;
    }

    static String scoreKey(String model, String metric, String member) {
        return scorePrefix(model) + metric + SEPARATOR + member;
    }

    static byte[] scoreValue(List<Score.Point> history) {
        return history.stream()
                .map(point -> point.age() + ":" + point.value())
                .collect(joining(" "))
                .getBytes(UTF_8);
    }

    /** Returns all scores of a model, ordered by judge, metric and member. */
    static List<Score> scores(StateView view, String model, Predicate<String> isLive) {
        String prefix = scorePrefix(model);
        List<Score> scores = new ArrayList<>();
        for (String judge : view.names(StateType.FACT)) {
            view.facts(judge).forEach((key, value) -> {
                int end = key.startsWith(prefix) ? key.indexOf(SEPARATOR, prefix.length()) : -1;
                List<Score.Point> history = end < 0 ? List.of() : history(value);
                if (!history.isEmpty()) {
                    scores.add(new Score(
                            judge,
                            isLive.test(judge),
                            key.substring(end + 1),
                            key.substring(prefix.length(), end),
                            history));
                }
            });
        }
        return List.copyOf(scores);
    }

    private static List<Score.Point> history(byte[] fact) {
        List<Score.Point> points = new ArrayList<>();
        for (String word : new String(fact, UTF_8).split(" ", -1)) {
            String[] fields = word.split(":", -1);
            try {
                if (fields.length > 1 && Double.isFinite(Double.parseDouble(fields[1]))) {
                    points.add(new Score.Point(Long.parseLong(fields[0]), Double.parseDouble(fields[1])));
                }
            } catch (NumberFormatException malformed) {
                return List.of();
            }
        }
        return List.copyOf(points);
    }

    /** Returns the models that have a score, or an offer of a live member. */
    static SortedSet<String> models(StateView view, Predicate<String> isLive) {
        SortedSet<String> models = new TreeSet<>();
        for (String member : view.names(StateType.FACT)) {
            for (String key : view.facts(member).keySet()) {
                if (key.startsWith(MODEL) && isLive.test(member)) {
                    models.add(key.substring(MODEL.length()));
                } else if (key.startsWith(SCORE) && key.contains(SEPARATOR)) {
                    models.add(key.substring(SCORE.length(), key.indexOf(SEPARATOR)));
                }
            }
        }
        models.removeIf(name -> !isName(name));
        return models;
    }
}
