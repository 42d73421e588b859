package dev.hearsay.agent.http.stream;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.http.server.HttpMeters;
import dev.hearsay.agent.http.server.Response;
import dev.hearsay.agent.http.server.Route;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Writes {@link Feed}s to a bounded number of clients as server-sent events (HTML standard, section 9.2). A client that does not
 * read blocks only its own thread. If the feed overtakes it meanwhile, it gets a {@code gap} event. Thread-safe.
 */
public final class EventStreams {
    /** The name of the event that reports lost events. */
    public static final String GAP = "gap";
    /** How long a client should wait before it reconnects. A guess. */
    static final int RETRY_MILLIS = 2000;
    /** How often a stream checks that its client is still there, to free its slot. A guess. */
    private static final long CHECK_MILLIS = 500;
    /** A client may ask for heartbeats more often than the default, but not less often. */
    private static final int MAX_HEARTBEAT_SECONDS = 15;

    private final HttpLimits limits;
    private final HttpMeters meters;
    private final Semaphore free;

    /**
     * The data of a {@code gap} event.
     *
     * @param lost the number of events; absent if the id comes from another run of the agent
     * @param reason why they were lost
     */
    public record Gap(
            @Field(value = "How many events; absent if the id is not of this run of the agent", optional = true)
            @Nullable Long lost,

            @Field(
                    "slow: this client did not read; resumed: it was away too long; busy: the agent itself had too much to tell; unknown: the id is not of this run")
            String reason) {}

    public EventStreams(HttpLimits limits, HttpMeters meters) {
        this.limits = limits;
        this.meters = meters;
        this.free = new Semaphore(limits.streams());
    }

    /**
     * Writes a feed to a client until one of them ends.
     *
     * @param wanted selects events; gaps are always sent
     * @param start the position at which a new client begins
     * @param resumed the client's Last-Event-ID, which replaces {@code start}; null for none
     * @throws Problem 503 if there are too many streams, 400 if the parameter {@code heartbeat} is out of range
     */
    public void run(Call call, Feed feed, Predicate<Feed.Entry> wanted, long start, @Nullable String resumed)
            throws Problem, InterruptedException {
        int seconds = call.number("heartbeat", 0, 1, MAX_HEARTBEAT_SECONDS);
        long heartbeat = seconds == 0 ? limits.heartbeat().toNanos() : TimeUnit.SECONDS.toNanos(seconds);
        if (!free.tryAcquire()) {
            throw new Problem(
                    503,
                    "too_many_streams",
                    limits.streams() + " streams are open, which is the limit; try again later");
        }
        meters.addStreams(1);
        try {
            write(call, feed, wanted, start, resumed, heartbeat);
        } catch (IOException e) {
            meters.streamBroken();
        } finally {
            free.release();
            meters.addStreams(-1);
        }
    }

    /** Writes the selected events that a feed still keeps, and ends the stream. */
    public void replay(Call call, Feed feed, Predicate<Feed.Entry> wanted) throws IOException, InterruptedException {
        Response out = begin(call);
        long newest = feed.newest();
        long place = 0;
        while (place < newest) {
            Feed.Batch batch = feed.next(place, 0);
            for (Feed.Entry entry : batch.entries()) {
                if (entry.kind().equals(GAP) || wanted.test(entry)) {
                    event(out, feed.id(entry.number()), entry.kind(), entry.data());
                }
            }
            place = batch.place();
        }
        out.close();
    }

    private static Response begin(Call call) throws IOException {
        Response out = call.response()
                .header("Content-Type", Route.EVENT_STREAM + ";charset=utf-8")
                .header("Cache-Control", "no-store")
                .header("X-Accel-Buffering", "no");
        say(out, "retry: " + RETRY_MILLIS + "\n\n");
        return out;
    }

    private void write(
            Call call, Feed feed, Predicate<Feed.Entry> wanted, long start, @Nullable String resumed, long heartbeat)
            throws IOException, InterruptedException {
        Response out = begin(call);
        long place = start;
        String reason = "slow";
        if (resumed != null) {
            place = feed.place(resumed);
            reason = "resumed";
            if (place < 0) {
                place = start;
                gap(out, feed.id(place), new Gap(null, "unknown"));
            }
        }
        // A client that loses the connection before the first event can resume from this id.
        stillHere(out, feed.id(place));
        out.flush();
        long spoken = System.nanoTime();
        boolean ended = false;
        while (!ended) {
            Feed.Batch batch = feed.next(place, Math.min(CHECK_MILLIS, TimeUnit.NANOSECONDS.toMillis(heartbeat)));
            out.checkClient();
            boolean told = batch.lost() > 0;
            if (told) {
                gap(out, feed.id(place + batch.lost()), new Gap(batch.lost(), reason));
            }
            for (Feed.Entry entry : batch.entries()) {
                if (entry.kind().equals(GAP) || wanted.test(entry)) {
                    event(out, feed.id(entry.number()), entry.kind(), entry.data());
                    told = true;
                }
            }
            if (!told && System.nanoTime() - spoken >= heartbeat) {
                stillHere(out, feed.id(batch.place()));
                told = true;
            }
            if (told) {
                out.flush();
                spoken = System.nanoTime();
            }
            place = batch.place();
            ended = batch.ended();
            reason = "slow";
        }
        out.close();
    }

    /** Sends an id without data, so that a resuming client skips the events it did not want. */
    private static void stillHere(OutputStream out, String id) throws IOException {
        say(out, ": still here\nid: " + id + "\n\n");
    }

    private void gap(OutputStream out, String id, Gap gap) throws IOException {
        meters.gap(gap.lost() == null ? 0 : gap.lost());
        event(out, id, GAP, Json.text(gap));
    }

    private static void event(OutputStream out, String id, String kind, String json) throws IOException {
        // This JSON has no line feeds, so it is one line of data.
        say(out, "id: " + id + "\nevent: " + kind + "\ndata: " + json + "\n\n");
    }

    private static void say(OutputStream out, String text) throws IOException {
        out.write(text.getBytes(StandardCharsets.UTF_8));
    }
}
