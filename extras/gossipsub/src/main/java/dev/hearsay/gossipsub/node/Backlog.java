package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Router;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds the messages for which a neighbor's connection has no room, so that each neighbor takes a burst at its own
 * pace. A message that waits for several neighbors counts once. Belongs to the loop.
 *
 * <p>Once this peer's own messages fill half of the bound for a neighbor that still reads, further ones wait. Forwarded
 * messages do not count, or strangers could stop this peer from publishing. A neighbor that is stuck, or too far behind,
 * holds up nobody: it loses its oldest messages instead.
 */
final class Backlog {
    private static final int MAX_BYTES = Lane.MAX_BYTES;

    /** What a small message counts, so that half of the bound is as many messages as may wait to be published. */
    private static final int MIN_BYTES = MAX_BYTES / 2 / Lane.MAX_TASKS;

    /** Copies for all neighbors together, each of which costs about 100 bytes. */
    private static final int MAX_COPIES = 500_000;

    /** A message must arrive while others remember its id, or it would go round again. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(45);

    /** A neighbor that has taken nothing for this long is stuck. */
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(3);

    static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private record Key(String topic, MessageId id) {}

    private record Copy(
            Key key, Rpc.Message message, @Nullable Reply<Void> written, long since) {
        int bytes() {
            return Math.max(MIN_BYTES, message.size());
        }
    }

    /** What waits for one neighbor, oldest first. Never empty. */
    private static final class Line {
        final PeerId peer;
        final Map<Key, Copy> copies = new LinkedHashMap<>();
        long movedAt;

        /** What this peer's own messages count. Only they have a reply. */
        long ownBytes;

        /** Whether it has lost a message. Nobody waits for it until it has caught up. */
        boolean lagging;

        Line(PeerId peer, long now) {
            this.peer = peer;
            movedAt = now;
        }

        Copy oldest() {
            return copies.values().iterator().next();
        }
    }

    /** What a message counts, and how many lines have it. */
    private record Share(int bytes, int lines) {}

    private final Host host;
    private final Router router;
    private final Map<PeerId, Line> lines = new LinkedHashMap<>();
    private final Map<Key, Share> shares = new HashMap<>();
    private long bytes;
    private int copies;
    private boolean retrying;

    Backlog(Host host, Router router) {
        this.host = host;
        this.router = router;
    }

    /** Sends a message as soon as the neighbor has room. {@code written} is as for {@link Host#send}, and always called. */
    void send(PeerId to, MessageId id, Rpc.Message message, @Nullable Reply<Void> written) {
        if (!lines.containsKey(to) && host.send(to, id, message, written)) {
            return;
        }
        Key key = new Key(message.topic(), id);
        Copy copy = new Copy(key, message, written, host.now());
        Line line = lines.computeIfAbsent(to, peer -> new Line(peer, host.now()));
        if (line.copies.putIfAbsent(key, copy) != null) {
            settle(copy, reply -> reply.failed("a message with this id is waiting already"));
            return;
        }
        count(line, copy, 1);
        while (bytes > MAX_BYTES || copies > MAX_COPIES) {
            dropOldest(Collections.max(
                    lines.values(), Comparator.comparingLong(each -> copy.since - each.oldest().since)));
        }
        retrySoon();
    }

    /** Takes back a message that the neighbor has already. */
    void cancel(PeerId to, String topic, MessageId id) {
        Line line = lines.get(to);
        Copy copy = line == null ? null : line.copies.get(new Key(topic, id));
        if (line != null && copy != null) {
            remove(line, copy);
            settle(copy, reply -> reply.done(null));
        }
        host.cancel(to, topic, id);
    }

    void disconnected(PeerId peer, String cause) {
        Line line = lines.get(peer);
        while (line != null && !line.copies.isEmpty()) {
            Copy copy = line.oldest();
            remove(line, copy);
            settle(copy, reply -> reply.failed(cause));
        }
    }

    /** Returns whether this peer's messages on a topic should wait for a subscriber that is slow. */
    boolean isCongested(String topic) {
        if (bytes < MAX_BYTES / 2 && copies < MAX_COPIES / 2) {
            return false;
        }
        // With many slow neighbors, the bound on copies is reached first.
        long most = Math.min(MAX_BYTES, (long) MAX_COPIES * MIN_BYTES / lines.size()) / 2;
        return router.subscribers(topic).stream()
                .map(lines::get)
                .anyMatch(line -> line != null
                        && line.ownBytes >= most
                        && !line.lagging
                        && host.now() - line.movedAt < STUCK_NANOS);
    }

    private void retrySoon() {
        if (!retrying && !lines.isEmpty()) {
            retrying = true;
            host.schedule(RETRY_NANOS, () -> {
                retrying = false;
                List.copyOf(lines.values()).forEach(this::drain);
                retrySoon();
            });
        }
    }

    private void drain(Line line) {
        while (!line.copies.isEmpty()) {
            Copy copy = line.oldest();
            if (host.now() - copy.since >= MAX_WAIT_NANOS) {
                dropOldest(line);
            } else if (host.send(line.peer, copy.key.id, copy.message, copy.written)) {
                line.movedAt = host.now();
                remove(line, copy);
            } else {
                return;
            }
        }
    }

    private void dropOldest(Line line) {
        Copy copy = line.oldest();
        line.lagging = true;
        remove(line, copy);
        router.count(DropReason.SEND_QUEUE_FULL);
        settle(copy, reply -> reply.failed("the neighbor is too far behind"));
    }

    private void remove(Line line, Copy copy) {
        line.copies.remove(copy.key);
        count(line, copy, -1);
        if (line.copies.isEmpty()) {
            lines.remove(line.peer);
        }
    }

    private void count(Line line, Copy copy, int change) {
        line.ownBytes += copy.written == null ? 0 : (long) change * copy.bytes();
        copies += change;
        Share share = shares.remove(copy.key);
        if (share == null) {
            share = new Share(copy.bytes(), 0);
            bytes += share.bytes;
        }
        if (share.lines + change == 0) {
            bytes -= share.bytes;
        } else {
            shares.put(copy.key, new Share(share.bytes, share.lines + change));
        }
    }

    private void settle(Copy copy, Consumer<Reply<Void>> outcome) {
        Reply<Void> written = copy.written;
        if (written != null) {
            host.execute(() -> outcome.accept(written));
        }
    }
}
