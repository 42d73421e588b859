package dev.hearsay.node.topic;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.core.state.Write;
import dev.hearsay.node.arrival.NodeArrival;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.Locality;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.runtime.Members;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Tags;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Who subscribes to what: the facts {@code hearsay.topic/NAME}, joined with the member list. */
public final class Directory {
    private static final Logger log = LoggerFactory.getLogger(Directory.class);
    private static final String PREFIX = StateKind.SUBSCRIPTION_PREFIX;

    /** The pause before a refused fact is written again. A guess. */
    private static final long RETRY_NANOS = 250_000_000;

    /** A session stays below 2^53, which JSON readers hold exactly. */
    private static final int RANDOM_BITS = 11;

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Members members;
    private final NodePresence presence;
    private final String self;
    private final Map<String, Write> unwritten = new LinkedHashMap<>();
    private final LogLimit refusalLines = new LogLimit();
    private boolean retrying;

    /** The highest number of a session or subscription that has ended. */
    private long lastRetired;

    private long processBits = -1;

    /** Reads nothing yet. Any thread. */
    public Directory(FeatureContext context) {
        this.context = context;
        this.loop = context.loop();
        this.members = context.members();
        this.presence = context.feature(NodePresence.class);
        this.self = members.self().name();
    }

    /** Returns the topic that a fact subscribes to, or null if it is no subscription. */
    static @Nullable String topicOf(EntryId fact) {
        String key = fact.key().text();
        return key.startsWith(PREFIX) ? key.substring(PREFIX.length()) : null;
    }

    /** Returns when a {@link #subscription} began, by the pool's time at its member; 0 if the value does not tell. */
    static long startMillis(Bytes subscription) {
        try {
            return startMillis(Long.parseLong(subscription.text()));
        } catch (NumberFormatException malformed) {
            return 0;
        }
    }

    static long startMillis(long subscription) {
        return subscription >> RANDOM_BITS;
    }

    /** Returns the sorted names of the live subscribers. */
    public List<String> subscribers(String topic) {
        return audience(topic).stream().filter(this::live).toList();
    }

    /** Returns the sorted names of the subscribers, whatever their status. */
    List<String> audience(String topic) {
        return Views.collections(context.entries(), StateKind.FACT).stream()
                .filter(member -> subscription(member, topic) != null)
                .toList();
    }

    /** Returns the topics to which any of these members may subscribe. */
    Set<String> topicsOf(List<String> names) {
        Set<String> topics = new HashSet<>();
        for (String member : names) {
            for (Entry fact : Views.collection(context.entries(), StateKind.FACT, member)) {
                String topic = fact.deleted() ? null : topicOf(fact.id());
                if (topic != null) {
                    topics.add(topic);
                }
            }
        }
        return topics;
    }

    /** Returns whether a member that is out of reach may have subscribed unnoticed. */
    boolean mayLackSubscriptions() {
        return context.feature(NodeArrival.class).hasMissedCluster() || presence.missesAnyone();
    }

    /** Returns whether this member has its cluster's state. Until then, an empty list of subscribers proves nothing. */
    boolean isComplete() {
        return context.lifecycle().hasArrived();
    }

    NodeLifecycle lifecycle() {
        return context.lifecycle();
    }

    String self() {
        return self;
    }

    long incarnation() {
        Member member = loop.member(self);
        return member == null ? 0 : member.incarnation();
    }

    Locality locality(String name) {
        Member member = loop.member(name);
        return member == null ? Locality.UNKNOWN : Locality.of(Tags.decode(member.meta()));
    }

    NodePresence presence() {
        return presence;
    }

    boolean live(String name) {
        return presence.listed(name).isLive();
    }

    boolean isListed(String name) {
        return loop.member(name) != null;
    }

    /** Returns a value that changes each time the member subscribes anew, or null if it does not subscribe. */
    @Nullable Bytes subscription(String member, String topic) {
        Bytes value = Views.fact(context.entries(), member, Bytes.of(PREFIX + topic), context.factMillis());
        // A successor without shared state cannot withdraw the facts under its name.
        return value != null && (!isListed(member) || sharesState(member)) ? value : null;
    }

    private boolean sharesState(String member) {
        return members.find(member)
                .filter(known -> known.capabilities().contains(Capability.STATE))
                .isPresent();
    }

    long poolMillis() {
        return context.poolMillis();
    }

    /**
     * Returns a number that rises with the time of day, and ends with bits of the process id. Topics may share a number,
     * or thousands of new topics would drive the numbers ahead of the time.
     */
    long newSession() {
        if (processBits < 0) {
            loop.turn((node, now, out) ->
                    processBits = sessionBits(ProcessId.ofReplica(node.state().replica())));
        }
        return Math.max(lastRetired + (1L << RANDOM_BITS), (poolMillis() << RANDOM_BITS) | processBits);
    }

    /** Makes all later sessions higher than this one. */
    void retire(long session) {
        lastRetired = Math.max(lastRetired, session);
    }

    private static long sessionBits(long number) {
        return number & ((1L << RANDOM_BITS) - 1);
    }

    /** Returns whether a stream belongs to the process that the member list has under its publisher's name. */
    boolean listsProcessOf(StreamId stream) {
        ProcessId process = ApiConversion.process(loop.member(stream.publisher()));
        return process.isAnnounced() && sessionBits(process.number()) == sessionBits(stream.session());
    }

    /** Announces a subscription, and returns its number. */
    long subscribe(String topic) {
        long subscription = newSession();
        declare(topic, Bytes.of(Long.toString(subscription)));
        return subscription;
    }

    void unsubscribe(String topic, long subscription) {
        retire(subscription);
        declare(topic, null);
    }

    private void declare(String topic, @Nullable Bytes value) {
        unwritten.remove(topic);
        if (value != null || (live(self) && subscription(self, topic) != null)) {
            unwritten.put(topic, new Write.Fact(Bytes.of(PREFIX + topic), value));
        }
        if (!retrying) {
            writeOrRetry();
        }
    }

    private void writeOrRetry() {
        loop.turn((node, now, out) -> unwritten.entrySet().removeIf(each -> {
            try {
                node.state().write(each.getValue(), now, out);
                return true;
            } catch (IllegalArgumentException | IllegalStateException refused) {
                if (refusalLines.pass(now)) {
                    log.warn("cannot announce the subscription to '{}' yet: {}", each.getKey(), refused.getMessage());
                }
                return false;
            }
        }));
        retrying = !unwritten.isEmpty() && !loop.stopped();
        if (retrying) {
            loop.schedule(this::writeOrRetry, RETRY_NANOS);
        }
    }
}
