package dev.hearsay.agent.cli.peer;

import dev.hearsay.agent.Signals;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.Peer;
import dev.hearsay.gossipsub.PeerException;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerInfo;
import dev.hearsay.gossipsub.PeerTopic;
import dev.hearsay.node.text.Durations;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** What {@code hearsay peer} does with its running peer. Each verb returns an exit code. */
final class PeerSession {
    private static final long LOOK_MILLIS = 250;

    /** A peer without topics sends no subscriptions, so only waiting tells that it has none. */
    private static final Duration TOPICS_WAIT = Duration.ofSeconds(1);

    private final Peer peer;
    private final PeerPrinter printer;
    private final boolean explain;
    private final CountDownLatch ended = new CountDownLatch(1);

    /** What has last been printed about each neighbor. */
    private final Map<PeerId, Object> explained = new LinkedHashMap<>();

    private final Set<String> warned = new LinkedHashSet<>();

    PeerSession(Peer peer, PeerPrinter printer, boolean explain) {
        this.peer = peer;
        this.printer = printer;
        this.explain = explain;
    }

    int seed() throws InterruptedException {
        printer.addresses(peer);
        return serve();
    }

    int subscribe(PeerTopic topic, long count) throws InterruptedException {
        AtomicLong wanted = new AtomicLong(count);
        topic.subscribe(message -> {
            if (ended.getCount() > 0 && (!printer.message(message) || wanted.decrementAndGet() == 0)) {
                ended.countDown();
            }
        });
        peer.addresses().forEach(address -> printer.note("Listening on " + address));
        return serve();
    }

    int publish(PeerTopic topic, byte[] message) throws InterruptedException {
        try {
            printer.published(topic.name(), topic.publish(message).get());
            return 0;
        } catch (ExecutionException e) {
            throw failure(e);
        } finally {
            explainChanges();
        }
    }

    int inspect(Multiaddr address, Duration timeout) throws InterruptedException {
        PeerId id = await(peer.connect(address), address, timeout);
        // A peer need not answer pings, so the rest is shown without.
        Duration roundTrip = await(peer.ping(id).exceptionally(failure -> Duration.ZERO), address, timeout);
        watch(address, timeout, info -> !info.protocols().isEmpty());
        printer.inspected(watch(address, TOPICS_WAIT, info -> !info.topics().isEmpty()), roundTrip);
        return 0;
    }

    /** Returns the only neighbor once the condition holds or the time is over. */
    private PeerInfo watch(Multiaddr address, Duration time, Predicate<PeerInfo> enough) throws InterruptedException {
        long start = System.nanoTime();
        while (true) {
            PeerInfo info = peer.peers().stream()
                    .findFirst()
                    .orElseThrow(() -> new PeerException(address + " has closed the connection"));
            if (enough.test(info) || System.nanoTime() - start >= time.toNanos()) {
                return info;
            }
            Thread.sleep(10);
        }
    }

    private static <T> T await(CompletableFuture<T> future, Multiaddr address, Duration timeout)
            throws InterruptedException {
        try {
            return future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw failure(e);
        } catch (TimeoutException e) {
            throw new PeerException(address + " did not answer within " + Durations.text(timeout), e);
        }
    }

    private static PeerException failure(ExecutionException e) {
        return e.getCause() instanceof PeerException cause ? cause : new PeerException(e.toString(), e);
    }

    /** Runs until a signal, the last wanted message, or the end of the output's reader. */
    private int serve() throws InterruptedException {
        Signals.listen(name -> ended.countDown());
        printer.whenUnread(ended::countDown);
        while (!ended.await(LOOK_MILLIS, TimeUnit.MILLISECONDS)) {
            explainChanges();
            warnOfDrops();
        }
        explainChanges();
        return 0;
    }

    /** Tells once of each kind of drop that would leave a user waiting for messages in vain. */
    private void warnOfDrops() {
        peer.stats().forEach((name, count) -> {
            String advice = switch (name) {
                case "dropped_bad_signature" -> "dropped a wrongly signed message; do all peers agree on -unsigned?";
                case "dropped_oversized" -> "dropped a message of more than 1 MiB";
                case "dropped_address_not_allowed" ->
                    "learned of a peer outside the allowed networks, and did not dial it; see -allow";
                case "dropped_name_not_resolved" -> "learned of a peer whose DNS name does not resolve";
                case "dropped_connection_limit" ->
                    "refused a connection; see -max-connections, -max-connections-per-address and -exempt";
                default -> "";
            };
            if (count > 0 && !advice.isEmpty() && warned.add(advice)) {
                printer.note("Warning: " + advice);
            }
        });
    }

    /** Explains each neighbor that is new, or about which there is a new decision, also if it has just gone. */
    private void explainChanges() {
        if (!explain) {
            return;
        }
        Set<PeerId> present = new LinkedHashSet<>();
        peer.peers().forEach(info -> present.add(info.id()));
        Set<PeerId> all = new LinkedHashSet<>(explained.keySet());
        all.addAll(present);
        for (PeerId id : all) {
            Explanation explanation = peer.explain(id);
            Object news = PeerPrinter.news(explanation);
            if (!news.equals(explained.put(id, news)) && explanation.standing() != Explanation.Standing.UNKNOWN) {
                printer.explanation(explanation);
            }
        }
        explained.keySet().retainAll(present);
    }
}
