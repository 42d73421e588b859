package dev.hearsay.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.StreamMessage.Delta;
import dev.hearsay.core.StreamMessage.Digest;
import dev.hearsay.core.StreamMessage.PushPull;
import dev.hearsay.core.StreamMessage.SerfState;
import dev.hearsay.core.membership.SummedTable;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The remembered events outweigh the members of a delta, and members compare their lists each second in a deploy. */
class EventsInDeltasTest {
    private static final int PARTS = 8;

    private final Script script = new Script(Config.lan());
    private final RecordingOutbox out = new RecordingOutbox();

    @ParameterizedTest
    @CsvSource({
        "true, false, delta, false",
        "true, true, delta, true",
        "false, false, delta, false",
        "false, true, pushpull, false"
    })
    void aNodeSendsOrAsksForEventsOnlyIfTheyDiffer(boolean hasEvent, boolean differ, String kind, boolean sends) {
        Node node = start(hasEvent);
        node.compareMembers("n2", 0, out);
        out.drain();
        SummedTable table = new SummedTable(node.members());
        int[] sums = table.sums(PARTS);
        sums[SummedTable.part("n2", PARTS)]++;
        byte[] parts = new byte[PARTS * Integer.BYTES];
        ByteBuffer.wrap(parts).asIntBuffer().put(sums);
        long events = node.userEvents.sum() + (differ ? 1 : 0);

        node.onStreamReply(1, new Digest(1, 1, 1, table.sum() + 1, events, Bytes.of(parts)), 0, out);

        String request = out.drain().getFirst();
        assertEquals(kind, request.split(" ", -1)[2]);
        assertEquals(sends, request.endsWith("with events"), request);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theReplyHasEventsOnlyIfTheRequestHas(boolean hasEvents) {
        Node node = start(true);
        List<Message.UserEvent> events =
                hasEvents ? List.of(new Message.UserEvent(1, "other", Bytes.EMPTY, false)) : List.of();
        PushPull content =
                new PushPull(false, List.of(), new SerfState(1, List.of(), List.of(), 2, 1, events, Bytes.EMPTY));

        node.onStreamRequest(Node.ACCEPTED_STREAMS + 1, new Delta(Bytes.of((byte) 1), content), 0, out);

        assertEquals(hasEvents, out.drain().getFirst().endsWith("with events"));
    }

    private Node start(boolean withEvent) {
        List.of("among-ours", "start", "alive n2 1", "alive n3 1").forEach(script::run);
        if (withEvent) {
            script.node().fire("deploy", Bytes.EMPTY, false, 0, new RecordingOutbox());
        }
        return script.node();
    }
}
