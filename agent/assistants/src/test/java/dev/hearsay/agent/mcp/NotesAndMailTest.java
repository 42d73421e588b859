package dev.hearsay.agent.mcp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.Codec;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Notes and messages under splits and restarts, in virtual time. */
class NotesAndMailTest {
    private final SimulatedClusters sim =
            SimulatedClusters.of(3).durable().together().start();
    private final List<Session> all = Session.all(sim);
    private final Session ann = all.get(0);
    private final Session bob = all.get(1);
    private final Session cat = all.get(2);

    @Test
    void bothSidesOfASplitKeepTheirNotes() {
        ann.call("note_write", "key", "old", "text", "first");
        sim.isolate(0).run(Duration.ofSeconds(60));
        ann.call("note_write", "key", "plan", "text", "REST");
        ann.call("note_write", "key", "old", "text", "still needed");
        sim.run(Duration.ofSeconds(1));
        bob.call("note_write", "key", "plan", "text", "gRPC");
        bob.call("note_write", "key", "old", "text", "");
        sim.heal().awaitAgreement(Duration.ofMinutes(5));
        sim.run(Duration.ofSeconds(10));
        assertEquals(List.of("gRPC", "REST"), read(cat, "plan"));
        assertEquals(List.of("still needed"), read(cat, "old"));
        cat.call("note_write", "key", "plan", "text", "both");
        assertEquals(List.of("both"), read(ann, "plan"));
    }

    @Test
    void aWriteKeepsTheVersionThatItsAuthorHasNotRead() {
        ann.call("note_write", "key", "plan", "text", "1");
        read(bob, "plan");
        ann.call("note_write", "key", "plan", "text", "1, 2");
        bob.assertRefused("have not read", "note_write", "key", "plan", "text", "");
        assertEquals(
                2,
                bob.call("note_write", "key", "plan", "text", "1, 3")
                        .get("versions")
                        .asInt());
        assertEquals(List.of("1, 3", "1, 2"), read(cat, "plan"));
    }

    @Test
    void notesThatRelease03StoredOrDeletedAreRead() {
        var notes = sim.cluster(0).state().map("hearsay.board/notes", Codec.TEXT);
        sim.await(notes.put("plan", "{\"v\":1,\"by\":\"old\",\"at\":1,\"text\":\"theirs\"}"), Duration.ofSeconds(1));
        ann.call("note_write", "key", "plan", "text", "ours");
        assertEquals(List.of("ours", "theirs"), read(bob, "plan"));
        sim.await(notes.remove("plan"), Duration.ofSeconds(1));
        ann.assertRefused("no note", "note_read", "key", "plan");
    }

    @Test
    void anAssistantThatReturnsGetsExactlyTheMailThatItHasNotRead() {
        ann.call("send", "text", "read");
        bob.call("wait");
        ann.call("send", "text", "unread");
        sim.crash(1).run(Duration.ofSeconds(30));
        assertEquals(
                "n1",
                ann.call("send", "text", "for you", "to", "n1").at("/absent/0").asString());
        ann.call("send", "text", "for all");
        sim.restart(1);
        Session back = new Session(sim, 1, false);
        sim.await(
                sim.cluster(1)
                        .join("n0")
                        .thenCompose(joined -> sim.cluster(1).state().caughtUp("n0")),
                Duration.ofMinutes(1));
        assertEquals(List.of("unread", "for you", "for all"), back.call("wait").findValuesAsString("untrusted_text"));
    }

    @Test
    void messageWaitsForAnAssistantThatIsStarting() {
        SimulatedClusters fresh = SimulatedClusters.of(2).together().start();
        Session sender = new Session(fresh, 0, false);
        Session late = new Session(fresh, 1, false);
        sender.board.holdMessagesUntil(late.board::appeared);
        var sent = sender.start("send", "text", "hello");
        fresh.run(Duration.ofSeconds(2));

        assertEquals(List.of("hello"), late.call("wait").findValuesAsString("untrusted_text"));
        assertEquals(1, sender.await(sent).json().get("sent_to").asInt());
    }

    private static List<String> read(Session reader, String key) {
        return reader.call("note_read", "key", key).findValuesAsString("untrusted_text");
    }
}
