package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Prng;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Contact;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.PeerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whom to dial. Direct peers are always kept. Seeds and learned addresses are dialed while this peer has few
 * outbound connections, which an attacker cannot choose for it, or a topic has few subscribers. Belongs to the loop.
 */
final class Discovery {
    private static final Logger LOG = LoggerFactory.getLogger(Discovery.class);

    /** As many as Bitcoin Core keeps. */
    static final int OUTBOUND = 8;

    /** The most outbound connections that are made in search of a topic's subscribers. */
    static final int MAX_OUTBOUND = 32;

    /** Limits dials of learned addresses, so that offers cannot turn this peer into a scanner. */
    private static final int DIALS_PER_TICK = 16;

    /** A connection that ends sooner counts as a failure, so that a peer that hangs up at once is not redialed at once. */
    private static final long STEADY_NANOS = TimeUnit.MINUTES.toNanos(1);

    final AddressBook book = new AddressBook();
    long dials;
    long dialsFailed;

    private final Context context;
    private final Signing signing;
    private final Map<PeerId, Neighbor> neighbors;
    private final BooleanSupplier lacksSubscribers;
    private final DialRule rule;
    private final Prng random;
    private final List<Target> seeds = new ArrayList<>();
    private final List<Target> direct = new ArrayList<>();
    private int dialing;
    private int dialsLeft;
    private boolean seedsDialed;
    private @Nullable Multiaddr refused;

    Discovery(
            Context context,
            Signing signing,
            NodeSettings settings,
            Map<PeerId, Neighbor> neighbors,
            BooleanSupplier lacksSubscribers) {
        this.context = context;
        this.signing = signing;
        this.neighbors = neighbors;
        this.lacksSubscribers = lacksSubscribers;
        rule = new DialRule(settings.allowed());
        random = new Prng(context.host.randomSeed());
        long now = context.host.now();
        for (Multiaddr address : settings.seeds()) {
            seeds.add(new Target(List.of(address), now));
            if (!address.isName()) {
                rule.addSeed(address);
            }
        }
        settings.direct().forEach(address -> direct.add(new Target(List.of(address), now)));
        for (Multiaddr address : settings.saved()) {
            if (rule.allowsSaved(address)) {
                book.restore(address, now);
            } else {
                book.setAside(address);
                refuse(address);
            }
        }
    }

    /** Dials what is due. Call this at the start and with each heartbeat. */
    void tick() {
        dialsLeft = DIALS_PER_TICK;
        direct.stream().filter(this::isDue).forEach(target -> dial(target, "direct peer"));
        if (!seedsDialed || wanted() > 0) {
            seeds.stream().filter(this::isDue).forEach(target -> dial(target, "seed"));
            seedsDialed = true;
        }
        dialLearned();
    }

    Contact.Role role(PeerId peer) {
        if (direct.stream().anyMatch(target -> peer.equals(target.id))) {
            return Contact.Role.DIRECT;
        }
        return seeds.stream().anyMatch(target -> peer.equals(target.id)) ? Contact.Role.SEED : Contact.Role.ORDINARY;
    }

    /** Takes the addresses that a seed or a well-scored neighbor has offered. */
    void offered(PeerId from, List<Rpc.PeerInfo> peers) {
        Neighbor source = neighbors.get(from);
        for (Rpc.PeerInfo peer : peers) {
            Bytes envelope = peer.record();
            if (source != null && envelope != null && !peer.id().equals(context.self)) {
                signing.open(peer.id(), envelope, record -> learn(record, source.address));
            }
        }
    }

    void disconnected(Neighbor gone, String cause) {
        long now = context.host.now();
        List<Target> targets = new ArrayList<>(seeds);
        targets.addAll(direct);
        targets.add(book.get(gone.id));
        for (Target target : targets) {
            if (target != null && gone.id.equals(target.id)) {
                target.failures = now - gone.since >= STEADY_NANOS ? 0 : target.failures;
                target.backOff(now, cause, random);
            }
        }
    }

    /** Says in one line how well this peer is connected, and what has gone wrong. */
    String diagnosis() {
        StringBuilder text = new StringBuilder("this peer has ")
                .append(neighbors.size())
                .append(neighbors.size() == 1 ? " neighbor" : " neighbors");
        if (neighbors.isEmpty() && seeds.isEmpty() && direct.isEmpty()) {
            text.append(" and no seed");
        }
        for (List<Target> given : List.of(seeds, direct)) {
            for (Target target : given) {
                if (!target.failure.isEmpty() && !isConnected(target)) {
                    text.append("; ").append(target.address()).append(": ").append(target.failure);
                }
            }
        }
        if (refused != null) {
            text.append("; ").append(refused).append(" is not in an allowed network");
        }
        return text.toString();
    }

    private void learn(PeerRecord record, Multiaddr source) {
        List<Multiaddr> allowed = record.addresses().stream()
                .filter(address -> rule.allows(address, source))
                .toList();
        if (!allowed.isEmpty()) {
            book.put(record.peer(), record.seq(), allowed, context.host.now());
            dialLearned();
        } else if (!record.addresses().isEmpty()) {
            refuse(record.addresses().get(0));
        }
    }

    private void refuse(Multiaddr address) {
        refused = address;
        context.router.count(DropReason.ADDRESS_NOT_ALLOWED);
    }

    /** Returns how many more outbound connections are wanted. */
    private int wanted() {
        int outbound =
                (int) neighbors.values().stream().filter(each -> each.outbound).count();
        int room = context.settings.maxConnections() - neighbors.size();
        return Math.min(room, (lacksSubscribers.getAsBoolean() ? MAX_OUTBOUND : OUTBOUND) - outbound) - dialing;
    }

    private void dialLearned() {
        int wanted = Math.min(wanted(), Math.min(dialsLeft, OUTBOUND - dialing));
        if (wanted <= 0) {
            return;
        }
        List<Target> due = book.all();
        due.removeIf(target -> !isDue(target) || context.router.isGraylisted(Objects.requireNonNull(target.id)));
        for (; wanted > 0 && !due.isEmpty(); wanted--) {
            dialsLeft--;
            dial(due.remove(random.below(due.size())), "");
        }
    }

    private boolean isDue(Target target) {
        return target.isDue(context.host.now()) && !isConnected(target) && !context.self.equals(target.id);
    }

    private boolean isConnected(Target target) {
        return target.id != null && neighbors.containsKey(target.id);
    }

    /** Dials a target. {@code given} names its kind for the log, and is empty for a learned one. */
    private void dial(Target target, String given) {
        Multiaddr address = target.address();
        target.dialing = true;
        dialing++;
        dials++;
        context.host.dial(address, new Reply<>() {
            @Override
            public void done(@Nullable PeerId id) {
                end();
                target.id = id;
                target.proven = true;
                target.failure = "";
                Neighbor reached = neighbors.get(id);
                if (reached != null && address.isName() && seeds.contains(target)) {
                    rule.addSeed(reached.address);
                }
            }

            @Override
            public void failed(String cause) {
                end();
                if (context.closed.get()) {
                    return;
                }
                dialsFailed++;
                if (!given.isEmpty() && !cause.equals(target.failure)) {
                    LOG.warn("Cannot reach the {} {}, and will try again: {}", given, address, cause);
                }
                target.failed(context.host.now(), cause, random);
                book.review(target);
                dialLearned();
            }

            private void end() {
                target.dialing = false;
                dialing--;
            }
        });
    }
}
