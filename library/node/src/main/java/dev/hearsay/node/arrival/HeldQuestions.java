package dev.hearsay.node.arrival;

import dev.hearsay.api.message.Request;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.arrival.Status.Kind;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells newcomers this member's {@link Status}: at once if it is news to them, and otherwise when it changes. On the loop. */
final class HeldQuestions {
    /** How often questions expire, and changes are noticed that no search has made, such as the beginning of a stop. */
    private static final long REVIEW_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Held(Request<byte[]> question, long since, CompletableFuture<byte[]> reply) {}

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Supplier<Status> own;

    /** By asker, so the member list bounds it. */
    private final Map<String, Held> held = new TreeMap<>();

    /** The status that the held questions name. */
    private @Nullable Status known;

    private boolean reviewing;

    HeldQuestions(FeatureContext context, Supplier<Status> own) {
        this.context = context;
        this.loop = context.loop();
        this.own = own;
    }

    CompletableFuture<byte[]> onQuestion(Request<byte[]> question) {
        answerIfChanged();
        Held earlier = held.remove(question.from());
        if (earlier != null) {
            answer(List.of(earlier));
        }
        Held next = new Held(question, loop.nanoTime(), new CompletableFuture<>());
        known = own.get();
        if (Arrays.equals(question.payload(), Status.question(known))) {
            held.put(question.from(), next);
            scheduleReview();
        } else {
            answer(List.of(next));
        }
        return next.reply;
    }

    /** This member's status may have changed. */
    void onStep() {
        if (hasChanged()) {
            loop.command(this::answerIfChanged);
        }
    }

    private boolean hasChanged() {
        return !held.isEmpty() && known != null && own.get().differsFrom(known);
    }

    private void answerIfChanged() {
        if (hasChanged()) {
            answer(List.copyOf(held.values()));
        }
    }

    private void scheduleReview() {
        if (!reviewing && !held.isEmpty()) {
            reviewing = true;
            loop.schedule(this::review, REVIEW_NANOS);
        }
    }

    private void review() {
        reviewing = false;
        answerIfChanged();
        answer(held.values().stream()
                .filter(each -> each.question.isCancelled() || loop.nanoTime() - each.since >= Status.HOLD.toNanos())
                .toList());
        scheduleReview();
    }

    private void answer(List<Held> questions) {
        if (questions.isEmpty()) {
            return;
        }
        Status status = own.get();
        // The asker can become ready only after one of these two answers, and then knows who is absent.
        if (status.kind() == Kind.READY || status.kind() == Kind.FOUNDING) {
            status = status.with(Bytes.adopt(context.feature(NodePresence.class).briefing()));
        }
        byte[] reply = status.encode();
        for (Held each : questions) {
            held.remove(each.question.from());
            each.reply.complete(reply);
        }
    }
}
