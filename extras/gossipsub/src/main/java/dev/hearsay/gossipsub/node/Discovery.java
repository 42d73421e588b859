package dev.hearsay.gossipsub.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Contact;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.PeerQuery;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Decides whom to dial. Direct peers are always kept, and {@link Seeds} looks after the seeds. Learned peers are dialed
 * while this peer has few outbound connections, which an attacker cannot choose for it, or a {@link TopicSearch} wants
 * them. Of those that no topic needs, the ones that deliver least make room again. Belongs to the loop.
 */
final class Discovery {
    /** As many as Bitcoin Core keeps. */
    private static final int OUTBOUND = 8;

    /** The most outbound connections that are made at random, in search of a topic's first subscriber. */
    private static final int MAX_OUTBOUND = 32;

    /** Learned neighbors that stay although no topic needs them, and further ones that may be on trial. */
    private static final int SPARE = 10;

    private static final int ON_TRIAL = 6;

    /** Long enough for a new neighbor to announce a message. */
    private static final long TRIAL_NANOS = TimeUnit.SECONDS.toNanos(3);

    /** A neighbor that has delivered within this time is dropped after those that have not. */
    private static final long USEFUL_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** How often one of the topics takes a sample. */
    private static final int SAMPLE_TICKS = 300;

    /** Limits dials of learned addresses, so that offers cannot turn this peer into a scanner. */
    private static final int DIALS_PER_TICK = 16;

    final AddressBook book = new AddressBook();
    final Dialer dialer;

    private final Context context;
    private final int meshTarget;
    private final DialRule rule;
    private final Seeds seeds;
    private final Offers offers;
    private final List<Target> direct = new ArrayList<>();
    private final Map<String, TopicSearch> searches = new LinkedHashMap<>();
    private long ticks;
    private int dialing;
    private int dialsLeft;
    private boolean askedEarly;

    Discovery(Context context, Signing signing, NodeSettings settings) {
        this.context = context;
        meshTarget = settings.meshTarget();
        rule = new DialRule(settings.allowed());
        dialer = new Dialer(context);
        seeds = new Seeds(context, settings, dialer, rule);
        offers = new Offers(context, signing, rule, book, this::learned);
        long now = context.host.now();
        settings.direct().forEach(address -> direct.add(new Target(List.of(address), now)));
        for (Multiaddr address : settings.saved()) {
            if (rule.allowsSaved(address)) {
                book.restore(address, now);
            } else {
                book.setAside(address);
                offers.refuse(address);
            }
        }
    }

    /** Dials what is due. Call this at the start, and then once a second. */
    void tick() {
        dialsLeft = DIALS_PER_TICK;
        askedEarly = false;
        searches.values().forEach(search -> search.tick(context.router));
        if (++ticks % SAMPLE_TICKS == 0 && !sources().isEmpty()) {
            context.choose(searches.values(), 1).forEach(TopicSearch::sample);
        }
        direct.stream().filter(dialer::isDue).forEach(target -> dialer.dial(target, "direct peer", reached -> {}));
        if (room() > 0) {
            seeds.tick(outbound() < OUTBOUND || isLonely());
        }
        int kept = isLonely() ? MAX_OUTBOUND : SPARE;
        int trials = kept + ON_TRIAL - dropSpare(kept) - dialing;
        for (TopicSearch search : context.choose(searches.values(), searches.size())) {
            dialMissing(search);
            while (trials > 0 && search.wantsAnother() && dialOne(search.candidates())) {
                trials--;
            }
        }
        dialAny();
        ask();
    }

    void joined(String topic) {
        TopicSearch search = new TopicSearch(topic, meshTarget);
        search.tick(context.router);
        search.sample();
        searches.put(topic, search);
        seeds.returnSoon();
    }

    void left(String topic) {
        searches.remove(topic);
    }

    Contact.Role role(PeerId peer) {
        if (direct.stream().anyMatch(target -> peer.equals(target.id))) {
            return Contact.Role.DIRECT;
        }
        return seeds.contains(peer) ? Contact.Role.SEED : Contact.Role.ORDINARY;
    }

    void offered(PeerId from, String topic, List<Rpc.PeerInfo> peers) {
        Neighbor source = context.neighbors.get(from);
        if (source != null) {
            offers.take(source, topic, peers);
        }
    }

    void connected(Neighbor neighbor) {
        searches.values().forEach(search -> search.connected(neighbor.id));
    }

    /** Takes a neighbor's first description. A seed may have met others while this peer was away, so all topics sample. */
    void identified(Neighbor neighbor) {
        if (seeds.contains(neighbor.id)) {
            searches.values().forEach(TopicSearch::sample);
            if (!askedEarly) {
                askedEarly = true;
                ask();
            }
        }
    }

    void disconnected(Neighbor gone, String cause) {
        seeds.disconnected(gone, cause);
        direct.forEach(target -> dialer.disconnected(target, gone, cause));
        Target learned = book.get(gone.id);
        Target target = learned != null ? learned : gone.learned;
        if (target != null) {
            dialer.disconnected(target, gone, cause);
            for (TopicSearch search : searches.values()) {
                if (!search.hasSurplus() && search.subscribers.contains(gone.id)) {
                    search.offer(gone.id, target);
                }
            }
        }
    }

    /** Says in one line how well this peer is connected, and what has gone wrong. */
    String diagnosis() {
        int count = context.neighbors.size();
        StringBuilder text =
                new StringBuilder("this peer has ").append(count).append(count == 1 ? " neighbor" : " neighbors");
        if (count == 0 && seeds.isEmpty() && direct.isEmpty()) {
            text.append(" and no seed");
        }
        seeds.diagnose(text);
        direct.forEach(target -> dialer.diagnose(target, text));
        offers.diagnose(text);
        return text.toString();
    }

    /** Returns the connected seeds that take questions. */
    private List<Neighbor> sources() {
        return context.neighbors.values().stream()
                .filter(each -> seeds.contains(each.id)
                        && each.protocols.contains(PeerQuery.PROTOCOL)
                        && context.router.isWellBehaved(each.id))
                .toList();
    }

    /** Asks about the most urgent of the topics that are due. */
    private void ask() {
        List<TopicSearch> due = searches.values().stream()
                .filter(TopicSearch::shouldAsk)
                .sorted(Comparator.comparingLong(TopicSearch::urgency).reversed())
                .limit(PeerQuery.MAX_TOPICS)
                .toList();
        if (!due.isEmpty() && !rule.allowsNone()) {
            for (Neighbor source : sources()) {
                offers.ask(source, due.stream().map(search -> search.name).toList());
                due.forEach(TopicSearch::asked);
            }
        }
    }

    private void learned(String topic, Target target) {
        TopicSearch search = searches.get(topic);
        if (search != null && !dialer.isConnected(target)) {
            search.offer(requireNonNull(target.id), target);
            dialMissing(search);
        }
        dialAny();
    }

    /** Beyond half of all connections, only a topic without any subscriber gets one. */
    private void dialMissing(TopicSearch search) {
        boolean dialed = true;
        while (dialed && search.lacksSubscribers()) {
            dialed = (search.subscribers.isEmpty() || outbound() < context.settings.maxConnections() / 2)
                    && dialOne(search.candidates());
        }
    }

    private void dialAny() {
        int wanted = (isLonely() ? MAX_OUTBOUND : OUTBOUND) - outbound();
        while (wanted > 0 && dialOne(book.all())) {
            wanted--;
        }
    }

    /** Dials a random one of the targets that are due, and returns whether it did. */
    private boolean dialOne(List<Target> targets) {
        if (dialsLeft <= 0 || dialing >= DIALS_PER_TICK || room() <= 0) {
            return false;
        }
        targets.removeIf(each -> !dialer.isDue(each) || context.router.isGraylisted(requireNonNull(each.id)));
        if (targets.isEmpty()) {
            return false;
        }
        Target target = targets.get(context.random.below(targets.size()));
        searches.values().forEach(search -> search.dialing(target));
        dialsLeft--;
        dialing++;
        dialer.dial(target, "", reached -> {
            dialing--;
            if (reached == null) {
                book.review(target);
                dialAny();
            } else if (reached.outbound) {
                reached.learned = target;
            }
        });
        return true;
    }

    /** Hangs up on the least useful of the learned neighbors that no topic needs, and returns how many such remain. */
    private int dropSpare(int kept) {
        List<Neighbor> spare = new ArrayList<>(context.neighbors.values());
        spare.removeIf(each -> each.learned == null || each.dismissed || isNeeded(each));
        int count = spare.size();
        if (count <= kept) {
            return count;
        }
        Set<PeerId> useful = new LinkedHashSet<>();
        searches.keySet().forEach(topic -> useful.addAll(context.router.deliverers(topic, USEFUL_NANOS)));
        spare.removeIf(each -> context.host.now() - each.since < TRIAL_NANOS);
        spare.sort(Comparator.comparing((Neighbor each) -> useful.contains(each.id))
                .thenComparingDouble(each -> context.router.score(each.id)));
        for (Neighbor neighbor : spare.subList(0, Math.max(0, spare.size() - kept))) {
            if (!isNeeded(neighbor)) {
                searches.values().forEach(search -> search.subscribers.remove(neighbor.id));
                context.dismiss(neighbor, "this peer has more useful neighbors");
                count--;
            }
        }
        return count;
    }

    private boolean isNeeded(Neighbor neighbor) {
        for (TopicSearch search : searches.values()) {
            if (!search.hasSurplus() && search.subscribers.contains(neighbor.id)) {
                return true;
            }
        }
        return role(neighbor.id) != Contact.Role.ORDINARY;
    }

    private boolean isLonely() {
        return searches.values().stream().anyMatch(TopicSearch::isLonely);
    }

    private int outbound() {
        return dialing
                + (int) context.neighbors.values().stream()
                        .filter(each -> each.outbound)
                        .count();
    }

    private int room() {
        return context.settings.maxConnections() - context.neighbors.size() - dialing;
    }
}
