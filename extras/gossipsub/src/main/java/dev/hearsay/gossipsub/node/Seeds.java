package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps in touch with the user's seeds. A seed that restarts knows nobody, so a peer returns to a lost seed even if it
 * has enough neighbors. Otherwise newcomers would form a second network.
 *
 * <p>A full seed drops a guest for each that returns. So the wait grows with every visit to the same process, until a
 * peer costs it one handshake in four minutes. Belongs to the loop.
 */
final class Seeds {
    private static final Logger LOG = LoggerFactory.getLogger(Seeds.class);

    // A peer returns at a random time within such a window. The first spreads the handshakes after a restart.
    private static final long FIRST_WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long LAST_WINDOW_NANOS = TimeUnit.MINUTES.toNanos(8);
    private static final int WINDOW_GROWTH = 4;

    /** How often a {@code /dnsaddr} is looked up while none of its seeds is connected. */
    private static final long LOOKUP_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** Seeds that are taken from one {@code /dnsaddr}, at random. */
    private static final int MAX_LISTED = 8;

    private static final class Seed {
        final Target target;
        final @Nullable Listing listing;
        long window = FIRST_WINDOW_NANOS;
        long returnAt;

        /** Its signed record at the last visit. Each process signs another. */
        @Nullable Bytes record;

        Seed(Multiaddr address, @Nullable Listing listing, long now) {
            target = new Target(List.of(address), now);
            this.listing = listing;
            returnAt = now;
        }
    }

    /** A {@code /dnsaddr}, and the state of its look-up. */
    private static final class Listing {
        final DnsAddr address;
        long dueAt;
        boolean asking;
        String failure = "";

        Listing(DnsAddr address, long now) {
            this.address = address;
            dueAt = now;
        }
    }

    private final Context context;
    private final Dialer dialer;
    private final DialRule rule;
    private final Names names;
    private final List<Seed> seeds = new ArrayList<>();
    private final List<Listing> listings = new ArrayList<>();

    Seeds(Context context, NodeSettings settings, Dialer dialer, DialRule rule) {
        this.context = context;
        this.dialer = dialer;
        this.rule = rule;
        names = new Names(context);
        settings.seeds().forEach(address -> add(address, null));
        settings.dnsSeeds().forEach(address -> listings.add(new Listing(address, context.host.now())));
    }

    boolean isEmpty() {
        return seeds.isEmpty() && listings.isEmpty();
    }

    boolean contains(PeerId peer) {
        return seeds.stream().anyMatch(seed -> peer.equals(seed.target.id));
    }

    /** Dials the seeds that are due. A peer that needs neighbors does not wait for its window. */
    void tick(boolean needed) {
        long now = context.host.now();
        for (Listing listing : listings) {
            if (!listing.asking
                    && now - listing.dueAt >= 0
                    && seeds.stream().noneMatch(seed -> seed.listing == listing && dialer.isConnected(seed.target))) {
                lookUp(listing);
            }
        }
        for (Seed seed : seeds) {
            if (dialer.isDue(seed.target) && (needed || now - seed.returnAt >= 0)) {
                dialer.dial(seed.target, "seed", reached -> {
                    if (reached != null && seed.target.address().isName()) {
                        rule.addSeed(reached.address);
                    }
                });
            }
        }
    }

    /** Ends the wait for seeds that have sent this peer away, because it has a topic that they do not know of. */
    void returnSoon() {
        long now = context.host.now();
        for (Seed seed : seeds) {
            if (seed.returnAt - now > 0) {
                seed.returnAt = now;
                seed.target.reset(now);
            }
        }
    }

    void disconnected(Neighbor gone, String cause) {
        long now = context.host.now();
        for (Seed seed : seeds) {
            if (gone.id.equals(seed.target.id)) {
                boolean fresh = !Objects.equals(seed.record, gone.record) || now - gone.since >= LAST_WINDOW_NANOS;
                seed.window = fresh ? FIRST_WINDOW_NANOS : Math.min(LAST_WINDOW_NANOS, WINDOW_GROWTH * seed.window);
                seed.returnAt = now + context.random.delayBelow(seed.window);
                seed.record = gone.record;
                dialer.disconnected(seed.target, gone, cause);
            }
        }
    }

    void diagnose(StringBuilder text) {
        seeds.forEach(seed -> dialer.diagnose(seed.target, text));
        for (Listing listing : listings) {
            if (!listing.failure.isEmpty()) {
                text.append("; ").append(listing.address).append(": ").append(listing.failure);
            }
        }
    }

    private void add(Multiaddr address, @Nullable Listing listing) {
        seeds.add(new Seed(address, listing, context.host.now()));
        if (!address.isName()) {
            rule.addSeed(address);
        }
    }

    private void lookUp(Listing listing) {
        listing.asking = true;
        listing.address.lookUp(
                context.host,
                Reply.of(found -> names.resolve(found, ips -> replace(listing, ips)), cause -> finish(listing, cause)));
    }

    private void replace(Listing listing, List<Multiaddr> found) {
        List<Multiaddr> allowed = new ArrayList<>(
                found.stream().filter(rule::allowsSaved).distinct().toList());
        if (allowed.isEmpty()) {
            finish(
                    listing,
                    found.isEmpty()
                            ? "the names in its records do not resolve"
                            : found.get(0) + " is not in an allowed network");
            return;
        }
        List<Multiaddr> chosen = context.choose(allowed, MAX_LISTED);
        // A seed that is still listed keeps its backoff.
        seeds.removeIf(seed -> seed.listing == listing && !chosen.remove(seed.target.address()));
        chosen.forEach(address -> add(address, listing));
        finish(listing, "");
    }

    private void finish(Listing listing, String failure) {
        if (!failure.isEmpty() && !failure.equals(listing.failure)) {
            LOG.warn("Cannot use the seed {}, and will try again: {}", listing.address, failure);
        }
        listing.failure = failure;
        listing.asking = false;
        listing.dueAt = context.host.now() + LOOKUP_NANOS;
    }
}
