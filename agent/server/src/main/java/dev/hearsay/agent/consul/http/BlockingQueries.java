package dev.hearsay.agent.consul.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.Objects.requireNonNullElseGet;

import dev.hearsay.agent.consul.http.Lookup.Topic;
import dev.hearsay.wire.Sha256;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Gives answers their index, and holds requests until their answer changes.
 *
 * <p>Equal requests share a view, whose index moves when the digest of its rendered answer does, or when its
 * {@link Lookup} proposes a later one. Every request compares the view's source with the present one, so no answer depends on a notification that is still under way. A request is
 * held in the same turn of the loop as that comparison, and a later change schedules a later turn: no wake-up is lost.
 *
 * <p>Only the present index holds a request. Any other may come from another agent and says nothing about this one.
 *
 * <p>Any thread may call {@link #changed}. All else runs on the event loop.
 */
public final class BlockingQueries {
    /**
     * The most views without a held request. The least recently used is forgotten, and gets a new index when it
     * returns. A guess.
     */
    static final int MAX_IDLE_VIEWS = 16_384;
    /**
     * The most bytes of cached answers. The least recently used is rendered again when needed, with the same index. A
     * guess.
     */
    static final int MAX_CACHED_BYTES = 8 << 20;

    /** A wait is up to a sixteenth longer than asked, as in Consul, so that clients do not all return at once. */
    private static final int JITTER_FRACTION = 16;

    private final ScheduledExecutorService loop;
    private final IndexClock clock;
    private final Map<ByteBuffer, View> watched = new HashMap<>();
    private final Map<ByteBuffer, View> idle = new LinkedHashMap<>();
    private final Map<View, Reply> cached = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Topic, Changes> due = new ConcurrentHashMap<>();
    private final MessageDigest sha256;
    private long cachedBytes;

    public BlockingQueries(ScheduledExecutorService loop, IndexClock clock) {
        this.loop = loop;
        this.clock = clock;
        this.sha256 = Sha256.newDigest();
    }

    /** Says that any source of the topic may have changed, after the change has become visible. */
    public void changed(Topic topic) {
        note(topic, changes -> changes.all = true);
    }

    /** Says the same of the sources that this key or service name concerns. */
    public void changed(Topic topic, String subject) {
        note(topic, changes -> changes.add(subject));
    }

    /** Changes in quick succession share a sweep. */
    private void note(Topic topic, Consumer<Changes> change) {
        Changes first = new Changes();
        Changes noted = due.compute(topic, (same, known) -> {
            Changes changes = requireNonNullElse(known, first);
            change.accept(changes);
            return changes;
        });
        if (noted == first) {
            loop.execute(() -> sweep(topic));
        }
    }

    /** Completes {@code answer} now, on a change, or when the wait is over. Cancelling it ends the wait. */
    void ask(Request request, Lookup<?> lookup, CompletableFuture<Reply> answer) {
        long known = request.unsigned("index");
        long waitNanos = request.waitTime().toNanos();
        View view = view(request);
        Reply present = reply(view, lookup);
        if (known != present.index()) {
            answer.complete(present);
            return;
        }
        idle.remove(view.key);
        watched.put(view.key, view);
        view.lookup = lookup;
        view.held.add(answer);
        long jitter = ThreadLocalRandom.current().nextLong(waitNanos / JITTER_FRACTION + 1);
        Future<?> timeout = loop.schedule(() -> expire(view, answer), waitNanos + jitter, TimeUnit.NANOSECONDS);
        var _ = answer.whenComplete((reply, failure) -> {
            timeout.cancel(false);
            release(view, answer);
        });
    }

    private View view(Request request) {
        // A digest, so that a long filter costs no more memory than a short one.
        ByteBuffer key = ByteBuffer.wrap(sha256.digest(request.question().getBytes(UTF_8)));
        View view = watched.get(key);
        if (view == null) {
            view = requireNonNullElseGet(idle.remove(key), () -> new View(key));
            keepIdle(view);
        }
        return view;
    }

    private void keepIdle(View view) {
        idle.put(view.key, view);
        if (idle.size() > MAX_IDLE_VIEWS) {
            View oldest = idle.values().iterator().next();
            idle.remove(oldest.key);
            uncache(oldest);
        }
    }

    @SuppressWarnings("CollectionUndefinedEquality") // A held request is known by its identity.
    private void release(View view, CompletableFuture<Reply> answer) {
        view.held.remove(answer);
        if (view.held.isEmpty()) {
            view.lookup = null;
            if (!cached.containsKey(view)) {
                view.source = null;
            }
            watched.remove(view.key);
            keepIdle(view);
        }
    }

    private void expire(View view, CompletableFuture<Reply> answer) {
        Lookup<?> lookup = requireNonNull(view.lookup);
        try {
            answer.complete(reply(view, lookup));
        } catch (RuntimeException e) {
            answer.completeExceptionally(e);
        }
    }

    private void sweep(Topic topic) {
        Changes changes = requireNonNull(due.remove(topic));
        for (View view : List.copyOf(watched.values())) {
            Lookup<?> lookup = view.lookup;
            try {
                if (lookup != null && lookup.topic() == topic && changes.concern(lookup) && !isCurrent(view, lookup)) {
                    render(view, lookup);
                }
            } catch (RuntimeException e) {
                List.copyOf(view.held).forEach(answer -> answer.completeExceptionally(e));
            }
        }
    }

    private static boolean isCurrent(View view, Lookup<?> lookup) {
        Object source = lookup.source().get();
        if (!source.equals(view.source)) {
            return false;
        }
        // The next comparison then ends at identity.
        view.source = source;
        return true;
    }

    private Reply reply(View view, Lookup<?> lookup) {
        Reply reply = isCurrent(view, lookup) ? cached.get(view) : null;
        return reply != null ? reply : render(view, lookup);
    }

    /** Renders the present answer, and gives it to the held requests if it is new. */
    private <T> Reply render(View view, Lookup<T> lookup) {
        T source = lookup.source().get();
        Reply rendered = lookup.render().apply(source);
        if (rendered.parts() != null) {
            rendered.parts().forEach(sha256::update);
        }
        byte[] digest = sha256.digest(rendered.body());
        boolean repeated = view.index != 0;
        boolean proposed =
                lookup.topic() == Topic.EVENTS ? rendered.index() != view.index : rendered.index() > view.index;
        boolean changed = proposed || rendered.status() != view.status || !Arrays.equals(digest, view.digest);
        if (changed) {
            view.status = rendered.status();
            view.digest = digest;
            view.index = proposed || lookup.topic() == Topic.EVENTS ? rendered.index() : clock.next();
        }
        Reply reply = rendered.withIndex(view.index);
        // Questions that come only once would push the others out, and fill the old generation with garbage.
        if (rendered.parts() != null || source instanceof Lookup.Heavy) {
            view.source = source;
            uncache(view);
        } else if (repeated) {
            cache(view, reply);
            view.source = source;
        }
        if (changed) {
            List.copyOf(view.held).forEach(answer -> answer.complete(reply));
        }
        return reply;
    }

    private void cache(View view, Reply reply) {
        uncache(view);
        cachedBytes += reply.body().length;
        while (cachedBytes > MAX_CACHED_BYTES && !cached.isEmpty()) {
            uncache(cached.keySet().iterator().next());
        }
        cached.put(view, reply);
    }

    private void uncache(View view) {
        Reply reply = cached.remove(view);
        if (reply != null) {
            cachedBytes -= reply.body().length;
        }
        if (view.held.isEmpty()) {
            view.source = null;
        }
    }

    /** What has changed since a topic's last sweep. */
    private static final class Changes {
        /** More are taken for a change of everything, which bounds the memory. */
        private static final int MAX_SUBJECTS = 4096;

        private final NavigableSet<String> subjects = new TreeSet<>();
        boolean all;

        void add(String subject) {
            if (subjects.size() < MAX_SUBJECTS) {
                subjects.add(subject);
            } else {
                all = true;
            }
        }

        boolean concern(Lookup<?> lookup) {
            return all || lookup.isConcernedBy(subjects);
        }
    }

    /** The index, the last answer's digest and the held requests of one question. */
    private static final class View {
        final ByteBuffer key;

        @SuppressWarnings("UndefinedEquals") // Futures are compared by identity.
        final Set<CompletableFuture<Reply>> held = new LinkedHashSet<>(2);
        /** Set while requests are held. */
        @Nullable Lookup<?> lookup;
        /** What the last answer was made of; kept while that answer is cached or requests are held. */
        @Nullable Object source;

        byte[] digest = {};
        int status;
        long index;

        View(ByteBuffer key) {
            this.key = key;
        }
    }
}
