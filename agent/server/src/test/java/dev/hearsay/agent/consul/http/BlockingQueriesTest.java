package dev.hearsay.agent.consul.http;

import static dev.hearsay.agent.consul.http.Lookup.Topic.KV;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BlockingQueriesTest {
    private final EmbeddedChannel loop = new EmbeddedChannel();
    private final BlockingQueries queries = new BlockingQueries(loop.eventLoop(), new IndexClock("a"));
    /** The answer is this without its blanks. */
    private String source = "one";

    private int renderings;

    @BeforeEach
    void stopTheClock() {
        loop.freezeTime();
    }

    @Test
    void tenThousandEqualRequestsShareOneRendering() {
        long index = index("/a");
        List<CompletableFuture<Reply>> held = IntStream.range(0, 10_000)
                .mapToObj(i -> ask("/a?index=" + index + "&wait=" + i + "s"))
                .toList();
        assertTrue(held.stream().noneMatch(CompletableFuture::isDone));
        renderings = 0;
        change("two");
        assertEquals(
                List.of(index("/a")),
                held.stream()
                        .map(answer -> answer.getNow(null).index())
                        .distinct()
                        .toList());
        assertTrue(index("/a") > index);
        assertEquals(1, renderings);
    }

    @Test
    void aChangeReadsOnlyTheSourcesThatItConcerns() {
        List<String> read = new ArrayList<>();
        for (String folder : List.of("", "a/", "a/b/", "b/")) {
            Lookup<?> lookup = new Lookup<>(KV, List.of(folder), () -> read.add(folder), any -> Reply.empty(200));
            CompletableFuture<Reply> first = new CompletableFuture<>();
            queries.ask(Request.of("GET", "/" + folder, ""), lookup, first);
            queries.ask(
                    Request.of("GET", "/" + folder + "?index=" + first.join().index(), ""),
                    lookup,
                    new CompletableFuture<>());
        }
        read.clear();
        queries.changed(KV, "a/c");
        queries.changed(KV, "b");
        loop.runPendingTasks();
        assertEquals(Set.of("", "a/"), Set.copyOf(read));
    }

    @Test
    void twoAgentsGiveOneWriteDifferentIndexes() {
        IndexClock a = new IndexClock("a");
        IndexClock b = new IndexClock("b");
        assertTrue(IntStream.range(0, 100).allMatch(write -> a.next() != b.next()));
    }

    @ParameterizedTest
    @CsvSource({"16000ms, 16", "'', 300", "1h, 600"})
    void aChangeThatLeavesTheAnswerAloneWakesNobodyUntilTheWaitIsOver(String wait, long seconds) {
        long index = index("/a");
        CompletableFuture<Reply> held = ask("/a?index=" + index + "&wait=" + wait);
        change("one ");
        pass(seconds * 1000 - 1);
        assertFalse(held.isDone());
        pass(seconds * 1000 / 16 + 1);
        assertEquals(index, held.getNow(null).index());
    }

    @Test
    void aChangeCountsBeforeItsNotificationHasCome() {
        String watch = "/a?index=" + index("/a");
        CompletableFuture<Reply> earlier = ask(watch);
        source = "two";
        assertEquals("two", new String(ask(watch).getNow(null).body(), UTF_8));
        assertNotNull(earlier.getNow(null));
    }

    @Test
    void aForeignIndexIsAnsweredAtOnce() {
        for (long foreign : new long[] {0, index("/a") - 1, index("/b"), index("/a?tag=x"), Long.MAX_VALUE}) {
            assertNotNull(ask("/a?index=" + foreign).getNow(null));
        }
    }

    @Test
    void aCancelledRequestLeavesNoWorkBehind() {
        ask("/a?index=" + index("/a")).cancel(false);
        renderings = 0;
        change("two");
        assertEquals(0, renderings);
        assertEquals(-1, loop.runScheduledPendingTasks());
    }

    @Test
    void anAnswerThatHasLeftTheCacheKeepsItsIndex() {
        source = "x".repeat(BlockingQueries.MAX_CACHED_BYTES / 2 + 1);
        long index = index("/a");
        List.of("/a", "/b", "/b").forEach(this::index);
        renderings = 0;
        assertEquals(index, index("/a"));
        assertEquals(1, renderings);
    }

    @Test
    void manyQuestionsDisplaceIdleViewsButNoHeldRequest() {
        long idle = index("/idle");
        CompletableFuture<Reply> held = ask("/a?index=" + index("/a"));
        IntStream.range(0, BlockingQueries.MAX_IDLE_VIEWS).forEach(i -> index("/" + i));
        assertTrue(index("/idle") > idle);
        assertFalse(held.isDone());
        change("two");
        assertNotNull(held.getNow(null));
    }

    private CompletableFuture<Reply> ask(String uri) {
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        queries.ask(Request.of("GET", uri, ""), new Lookup<>(KV, () -> source, this::render), answer);
        return answer;
    }

    private Reply render(String text) {
        renderings++;
        return Reply.text(200, text.strip());
    }

    private long index(String uri) {
        return ask(uri).getNow(null).index();
    }

    private void change(String next) {
        source = next;
        queries.changed(KV);
        loop.runPendingTasks();
    }

    private void pass(long millis) {
        loop.advanceTimeBy(millis, TimeUnit.MILLISECONDS);
        loop.runPendingTasks();
    }
}
