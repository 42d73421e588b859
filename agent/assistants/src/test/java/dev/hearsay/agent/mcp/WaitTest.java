package dev.hearsay.agent.mcp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Cursors, and waits that a client abandons without cancelling them, in virtual time. */
class WaitTest {
    private static final Duration MOMENT = Duration.ofSeconds(1);

    private final SimulatedClusters sim = SimulatedClusters.of(2).together().start();
    private final List<Session> all = Session.all(sim);
    private final Session ann = all.get(0);
    private final Session bob = all.get(1);
    private Object cursor = 0;

    /** Returns an answer that must come at once. */
    private JsonNode news(int seconds) {
        JsonNode news = sim.await(bob.start("wait", "cursor", cursor, "seconds", seconds), MOMENT)
                .json();
        assertNotEquals(cursor, news.get("cursor").asString());
        cursor = news.get("cursor").asString();
        return news;
    }

    private void abandonWait() {
        var _ = bob.start("wait", "cursor", cursor);
        sim.run(MOMENT);
    }

    private void assertNoNews() {
        var waiting = bob.start("wait", "cursor", cursor);
        sim.run(MOMENT);
        assertFalse(waiting.isDone(), () -> waiting.join().text());
    }

    private static List<String> texts(JsonNode news) {
        return news.path("messages").findValuesAsString("untrusted_text");
    }

    @Seeded
    void aClientWithCursorsReadsEachMessageOnceWhicheverWaitsItAbandons(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<String> sent = new ArrayList<>();
        List<String> read = new ArrayList<>();
        for (int step = 0; step < 200; step++) {
            switch (random.nextInt(5)) {
                case 0 -> abandonWait();
                case 1 -> read.addAll(texts(news(0)));
                case 2 -> sim.run(Duration.ofSeconds(random.nextInt(30)));
                default -> {
                    sent.add("m" + step);
                    ann.call("send", "text", "m" + step, "to", random.nextBoolean() ? "n1" : "");
                }
            }
        }
        sent.forEach(each -> read.addAll(texts(news(0))));
        assertEquals(sent, read, "a message is lost or repeated");
    }

    @Test
    void aMessageIsUnreadUntilItsCursorComesBack() {
        abandonWait();
        ann.call("send", "text", "Do not push");
        assertEquals(1, bob.call("status").path("unread").asInt());
        cursor = "of an earlier process";
        JsonNode news = news(50);
        assertEquals(List.of("Do not push"), texts(news));
        assertFalse(news.has("unread"));
        assertNoNews();
        assertFalse(bob.call("status").has("unread"));
    }

    @Test
    void everyKindOfNewsOutlastsAnAbandonedWait() {
        String id = ann.add("Mend the cart");
        abandonWait();
        assertTrue(news(50).has("ready"));
        assertNoNews();

        ann.call("claim", "paths", "pay");
        bob.call("claim", "task", id, "paths", "cart");
        bob.assertRefused("n0", "claim", "paths", "pay");
        ann.call("release", "paths", "pay");
        ann.call("task_add", "task", id, "action", "take_back");
        abandonWait();
        JsonNode news = news(50);
        assertTrue(news.has("lost_tasks") && news.has("lost_paths") && news.has("free_paths"), news::toString);
        assertNoNews();

        ann.call("task_add", "task", id, "action", "cancel");
        abandonWait();
        assertTrue(news(50).toString().contains("No work is left"));
        assertNoNews();
    }

    @Test
    void aCursorDoesNotConfirmWhatHappenedAgainAfterItsAnswer() {
        String id = ann.add("Mend the cart");
        for (int round = 0; round < 2; round++) {
            bob.call("claim", "task", id, "paths", "cart");
            ann.call("task_add", "task", id, "action", "take_back");
            JsonNode news = news(50);
            assertTrue(news.has("lost_tasks") && news.has("lost_paths"), news::toString);
        }
        ann.call("claim");
        ann.call("release", "task", id);
        assertTrue(news(50).has("ready"));
    }

    @Test
    void withoutCursorsOnlyTheNewestWaitTakesMessages() {
        var older = bob.start("wait");
        sim.run(MOMENT);
        var newer = bob.start("wait");
        sim.run(MOMENT);
        ann.call("send", "text", "first");
        assertEquals(List.of("first"), texts(bob.await(newer).json()));
        assertFalse(older.isDone());
        ann.call("send", "text", "second");
        JsonNode woken = sim.await(older, MOMENT).json();
        assertEquals(List.of(), texts(woken));
        assertEquals(1, woken.path("unread").asInt());
        assertEquals(List.of("second"), texts(bob.call("wait")));
        assertEquals(List.of(), texts(bob.call("wait")));
    }

    @Test
    void onlyTheArgumentThatGeminiCliAddsIsIgnored() {
        assertEquals(bob.call("status"), bob.call("status", "wait_for_previous", true));
        bob.assertRefused("no argument 'wait_for'", "task_add", "title", "a", "wait_for", "t1");
    }
}
