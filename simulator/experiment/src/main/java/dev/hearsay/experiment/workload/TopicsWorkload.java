package dev.hearsay.experiment.workload;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.experiment.Dice;
import dev.hearsay.experiment.workload.Disturbance.Kind;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Processes publish, subscribe and unsubscribe. Some messages are unreadable for some listeners' codecs. The checker
 * demands that
 *
 * <ul>
 *   <li>a listener gets each session's messages and gaps in order, without repetitions or holes, and no message of a
 *       publisher after one of its next process;
 *   <li>in a settled cluster, a message reaches each listener within half a minute;
 *   <li>a gap stands only for a message that is unreadable or old, or whose publisher has ended;
 *   <li>in the end a listener has each message since its subscription, or a gap, if the publisher still runs or another
 *       listener that got the message still listens;
 *   <li>each future of a running publisher completes.
 * </ul>
 */
public final class TopicsWorkload implements WorkloadType {
    private static final Duration DELIVERY = Duration.ofSeconds(30);

    @Override
    public String key() {
        return "topics";
    }

    @Override
    public Plan read(Keys keys) {
        Duration every = keys.duration("every", Duration.ofMillis(500));
        int topics = keys.count("topics", 1, 1, 100);
        int maxBytes = keys.count("max-bytes", 100, Integer.BYTES, Topic.MAX_BYTES);
        Duration churn = keys.duration("resubscribe-every", Duration.ofMinutes(1));
        int burst = keys.count("burst", 1, 1, 1_000);
        return stage -> new Run(stage, every, topics, maxBytes, churn, burst);
    }

    /** These make a subscriber lag. */
    @Override
    public Set<Kind> favors() {
        return Set.of(Kind.PAUSE, Kind.CUT);
    }

    @Override
    public Map<String, String> draw(Dice dice, long bytesPerSecond) {
        return Map.of(
                "every", dice.millis(300, 10_000),
                "topics", dice.pick("1", "1", "3"),
                "max-bytes", dice.pick("100", "100", "100000"),
                "resubscribe-every", dice.chance(50) ? "1d" : dice.millis(2_000, 600_000),
                "burst", dice.pick("1", "1", "5"));
    }

    /** A session's history ends after ten minutes. */
    @Override
    public boolean needsLongFaults() {
        return true;
    }

    /** Reads a message's number. A strict one cannot read every tenth. */
    private record Numbers(boolean strict) implements Codec<Integer> {
        @Override
        public byte[] encode(Integer number) {
            return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
        }

        @Override
        public Integer decode(byte[] bytes) {
            int number = ByteBuffer.wrap(bytes).getInt();
            if (!reads(number)) {
                throw new IllegalArgumentException("unreadable on purpose");
            }
            return number;
        }

        boolean reads(int number) {
            return !strict || number % 10 != 9;
        }
    }

    private record Subscriber(TopicReader reader, Numbers codec, Cluster.Subscription subscription) {}

    private static final class Run implements WorkloadRun {
        private final Stage stage;
        private final int topics;
        private final int maxBytes;
        private final int burst;
        private final TopicReader.Ledger ledger = new TopicReader.Ledger();
        private final List<Subscriber> subscribers = new ArrayList<>();
        private final List<Instance> awaitingFutures = new ArrayList<>();

        Run(Stage stage, Duration every, int topics, int maxBytes, Duration churn, int burst) {
            this.stage = stage;
            this.topics = topics;
            this.maxBytes = maxBytes;
            this.burst = burst;
            stage.work(every, this::publish);
            stage.atArrival(this::publish);
            stage.work(churn, this::resubscribe);
            Conditions.aroundFaults(stage, () -> stage.active().forEach(this::publish));
        }

        @Override
        public void started(Instance instance) {
            for (int topic = 0; topic < topics; topic++) {
                if (stage.dice().chance(80)) {
                    subscribe(instance, "t" + topic);
                }
            }
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public void ended(Instance instance) {
            subscribers.removeIf(each -> each.reader.instance == instance);
            awaitingFutures.removeIf(each -> each == instance);
        }

        @Override
        public void verify() {
            if (!awaitingFutures.isEmpty()) {
                throw stage.violation(awaitingFutures.get(0), "a publisher's future never completes");
            }
            for (TopicReader.Message message : ledger.messages) {
                boolean kept =
                        message.publisher().isUp() || subscribers.stream().anyMatch(each -> each.reader.got(message));
                for (Subscriber each : subscribers) {
                    if (each.reader.wants(message)
                            && stage.owes(Promise.TOPIC_COMPLETE, Excuse.ENDED.when(!kept))
                            && !each.reader.accountsFor(message)) {
                        throw stage.violation(
                                each.reader.instance, "a listener has neither a message nor a gap\n" + message);
                    }
                }
            }
        }

        @Override
        public void probe() {
            for (Instance publisher : stage.active()) {
                for (int topic = 0; topic < topics; topic++) {
                    publish(publisher, "t" + topic, Integer.BYTES);
                }
            }
        }

        private String anyTopic() {
            return "t" + stage.dice().between(0, topics - 1);
        }

        private void subscribe(Instance instance, String topic) {
            Numbers codec = new Numbers(stage.dice().chance(20));
            TopicReader reader = new TopicReader(stage, ledger, instance, topic, codec::reads);
            int history = stage.dice().pick(0, 0, 3, Topic.MAX_HISTORY);
            subscribers.add(new Subscriber(
                    reader, codec, instance.cluster().topic(topic, codec).subscribe(history, reader)));
        }

        /** Ends one of the process's subscriptions, begins one, or both. */
        @SuppressWarnings("ReferenceEquality")
        private void resubscribe(Instance instance) {
            List<Subscriber> own = subscribers.stream()
                    .filter(each -> each.reader.instance == instance)
                    .toList();
            if (!own.isEmpty() && stage.dice().chance(70)) {
                Subscriber ending = stage.dice().pick(own);
                ending.subscription.close();
                subscribers.remove(ending);
            }
            if (own.size() <= topics) {
                subscribe(instance, anyTopic());
            }
        }

        /** Messages that are published at one moment travel as a batch. Only the last may be large. */
        private void publish(Instance publisher) {
            String topic = anyTopic();
            for (int small = burst == 1 ? 0 : stage.dice().between(0, burst - 1); small > 0; small--) {
                publish(publisher, topic, Integer.BYTES);
            }
            int bytes = stage.dice().chance(95) ? Integer.BYTES : stage.dice().between(Integer.BYTES, maxBytes);
            publish(publisher, topic, bytes);
        }

        private void publish(Instance publisher, String topic, int bytes) {
            TopicReader.Message message = ledger.add(publisher, topic, stage.now());
            awaitingFutures.add(publisher);
            var _ = publisher
                    .cluster()
                    .topic(message.topic())
                    .publish(ByteBuffer.allocate(bytes).putInt(message.number()).array())
                    .whenComplete((done, failure) -> awaitingFutures.remove(publisher));
            stage.after(DELIVERY, () -> checkDelivery(message));
        }

        private void checkDelivery(TopicReader.Message message) {
            if (!stage.isDue(Promise.TOPIC_DELIVERS, message.at())) {
                return;
            }
            // Until the work ends, histories for new subscribers can fill a slow link.
            Excuse excuse = Excuse.POOR_NETWORK.when(
                    stage.network().bandwidth() > 0 && message.at().compareTo(stage.workUntil()) <= 0);
            for (Subscriber each : subscribers) {
                if (each.reader.wants(message)
                        && each.codec.reads(message.number())
                        && stage.owes(Promise.TOPIC_DELIVERS, excuse)
                        && !each.reader.got(message)) {
                    throw stage.violation(
                            each.reader.instance, "a message does not arrive between sound members\n" + message);
                }
            }
        }
    }
}
