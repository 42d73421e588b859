package dev.hearsay.experiment.workload;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.TopicListener;
import dev.hearsay.api.topic.TopicMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;

/** A listener of {@link TopicsWorkload}. It checks the order of what it hears, and remembers it. */
final class TopicReader implements TopicListener<Integer> {
    /** How long a publisher keeps its messages for repair. */
    private static final Duration KEPT = Duration.ofMinutes(5);

    /** A published message. Its payload begins with its number. */
    record Message(int number, Instance publisher, String topic, long sequence, Duration at) {
        @Override
        public String toString() {
            return "message " + sequence + " of " + publisher.name() + " (process " + publisher.id() + ") on " + topic
                    + " at " + at.toMillis() + " ms";
        }
    }

    private record Source(Instance publisher, String topic) {}

    private record Session(String publisher, long number) {}

    /** The sequences that have come as messages or gaps. */
    private record Span(long first, long last) {}

    /** All messages of a run. */
    static final class Ledger {
        final List<Message> messages = new ArrayList<>();
        private final Map<Source, List<Message>> streams = new HashMap<>();

        /** Known once any listener has got a message. */
        private final Map<Source, Session> sessions = new LinkedHashMap<>();

        Message add(Instance publisher, String topic, Duration now) {
            List<Message> stream = streams.computeIfAbsent(new Source(publisher, topic), source -> new ArrayList<>());
            Message message = new Message(messages.size(), publisher, topic, stream.size() + 1L, now);
            stream.add(message);
            messages.add(message);
            return message;
        }
    }

    final Instance instance;
    private final Stage stage;
    private final Ledger ledger;
    private final String topic;
    private final IntPredicate reads;
    private final int firstWanted;
    private final BitSet got = new BitSet();
    private final Map<Session, Span> spans = new HashMap<>();
    private final Map<String, Integer> lastProcess = new HashMap<>();

    TopicReader(Stage stage, Ledger ledger, Instance instance, String topic, IntPredicate reads) {
        this.reads = reads;
        this.stage = stage;
        this.ledger = ledger;
        this.instance = instance;
        this.topic = topic;
        this.firstWanted = ledger.messages.size();
    }

    boolean wants(Message message) {
        return message.number >= firstWanted && message.topic.equals(topic);
    }

    boolean got(Message message) {
        return got.get(message.number);
    }

    /** Returns whether the message has come, or a gap in its place. If no listener can name its session, any will do. */
    boolean accountsFor(Message message) {
        Session session = ledger.sessions.get(new Source(message.publisher, topic));
        return spans.entrySet().stream()
                .anyMatch(each -> each.getKey().publisher.equals(message.publisher.name())
                        && (session == null || session.equals(each.getKey()))
                        && each.getValue().first <= message.sequence
                        && message.sequence <= each.getValue().last);
    }

    @Override
    public void onMessage(TopicMessage<Integer> heard) {
        Message message = ledger.messages.get(heard.payload());
        Session session = new Session(heard.publisher(), heard.session());
        if (!message.topic.equals(topic)
                || !message.publisher.name().equals(heard.publisher())
                || message.sequence != heard.sequence()
                || !ledger.sessions
                        .computeIfAbsent(new Source(message.publisher, topic), source -> session)
                        .equals(session)) {
            throw stage.violation(
                    instance, "a message arrives under another name or number\n" + message + " as " + heard);
        }
        if (lastProcess.merge(heard.publisher(), message.publisher.id(), Math::max) != message.publisher.id()) {
            throw stage.violation(instance, "a message follows one of its publisher's next session\n" + message);
        }
        advance(session, heard.sequence(), heard.sequence());
        got.set(message.number);
        var _ = forbidsGap(message);
    }

    @Override
    public void onGap(Gap gap) {
        Session session = new Session(gap.publisher(), gap.session());
        advance(session, gap.first(), gap.last());
        ledger.sessions.forEach((source, known) -> {
            if (known.equals(session) && source.topic.equals(topic)) {
                for (Message message :
                        requireNonNull(ledger.streams.get(source)).subList((int) gap.first() - 1, (int) gap.last())) {
                    if (forbidsGap(message)) {
                        throw stage.violation(
                                instance, "a listener gets a gap for a message that its publisher keeps\n" + message);
                    }
                }
            }
        });
    }

    private boolean forbidsGap(Message message) {
        return wants(message)
                && reads.test(message.number)
                && stage.owes(
                        Promise.GAP_HAS_CAUSE,
                        Conditions.ended(message.publisher, instance)
                                .or(Excuse.FORGOTTEN.when(
                                        stage.now().minus(message.at).compareTo(KEPT) >= 0))
                                .or(Conditions.unlisted(stage, message.publisher, instance, stage.now()))
                                .or(Excuse.SPLIT.when(
                                        !stage.connected(message.publisher.machine(), instance.machine()))));
    }

    private void advance(Session session, long first, long last) {
        stage.checks(Promise.TOPIC_IN_ORDER);
        Span before = spans.getOrDefault(session, new Span(first, first - 1));
        if (first != before.last + 1) {
            throw stage.violation(
                    instance,
                    (first > before.last
                                    ? "a listener skips messages without a gap"
                                    : "a listener hears of a message twice")
                            + "\n" + first + " follows " + before.last + " in " + session);
        }
        spans.put(session, new Span(before.first, last));
    }
}
