package dev.hearsay.gossipsub.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.router.Rpc;
import java.util.List;
import org.junit.jupiter.api.Test;

class SendQueueTest {
    @Test
    void messagesWithOneIdOnTwoTopicsAreBothSent() {
        SendQueue queue = new SendQueue(1_024);
        Bytes payload = Bytes.adopt(new byte[] {1});
        MessageId id = MessageId.of(payload);
        Buffer expected = new Buffer();
        for (String topic : List.of("a", "b")) {
            Rpc.Message message = new Rpc.Message(topic, payload, null, null, null, null);
            assertTrue(queue.offer(id, message, null));
            RpcCodec.write(message, expected);
        }
        assertTrue(queue.offer(id, new Rpc.Message("c", payload, null, null, null, null), null));
        assertTrue(queue.cancel("c", id));

        Buffer out = new Buffer();
        queue.fill(out);

        assertEquals(expected.size(), out.size());
        assertTrue(queue.isEmpty());
    }
}
