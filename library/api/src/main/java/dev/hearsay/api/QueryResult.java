package dev.hearsay.api;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.HearsayArgumentException;
import dev.hearsay.api.internal.JsonFields;
import dev.hearsay.api.internal.Verdict;
import dev.hearsay.core.Bytes;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The outcome of a query.
 *
 * @param acks the members that confirmed the query, if acks were asked for; ordered by name, immutable
 * @param answers the answers by member; ordered by name, immutable
 * @param silent the live members that should have answered, as far as this member can tell, and did not; ordered by name,
 *     immutable
 * @param took the time from the question to the last answer, or to the timeout
 */
public record QueryResult(Set<String> acks, Map<String, Bytes> answers, Set<String> silent, Duration took) {
    /**
     * Returns the decoded answers by member. Ordered by name, immutable.
     *
     * @throws IllegalArgumentException if the codec does not understand an answer
     */
    public <R> Map<String, R> answers(Codec<R> codec) {
        requireNonNull(codec, "codec is null");
        Map<String, R> decoded = new TreeMap<>();
        answers.forEach((member, answer) -> {
            try {
                decoded.put(member, codec.decode(answer.toArray()));
            } catch (IllegalArgumentException e) {
                throw new HearsayArgumentException(
                        Verdict.REFUSED,
                        "the codec cannot decode the answer of '" + member
                                + "': filter the query, or decode the bytes of answers() one by one. " + e.getMessage(),
                        e);
            }
        });
        return Collections.unmodifiableMap(decoded);
    }

    /** Returns whether all members that should have answered did. */
    public boolean complete() {
        return silent.isEmpty();
    }

    /**
     * Returns the same as texts, numbers, booleans, lists and maps, which every JSON library can write:
     * {@code acks, answers, silent, complete, took_seconds}. Each answer has {@code from}, {@code payload_base64}, and
     * {@code payload} if that is UTF-8. Immutable.
     */
    public Map<String, Object> toMap() {
        return new JsonFields()
                .with("acks", acks)
                .with("answers", JsonFields.answers(answers))
                .with("silent", silent)
                .with("complete", complete())
                .with("took_seconds", took.toNanos() / 1e9)
                .map();
    }
}
