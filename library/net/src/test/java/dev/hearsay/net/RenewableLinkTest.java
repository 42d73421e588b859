package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.node.link.Connection;
import dev.hearsay.seeds.Seeded;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RenewableLinkTest {
    private final List<End> ends = new ArrayList<>();
    private final Map<UUID, RenewableLink> accepted = new HashMap<>();
    private final User dialer = new User();
    private final User acceptor = new User();
    private String certified = "peer";

    /** Sends numbers, and expects them in order. */
    private static final class User implements Connection.Listener {
        RenewableLink link;
        int sent;
        int received;
        String closed;

        void send() {
            link.write(new byte[] {4}, ByteBuffer.allocate(4).putInt(sent++).array(), 0, 4);
        }

        @Override
        public void onChunk(ByteBuffer chunk) {
            assertEquals(received++, chunk.getInt(1));
        }

        @Override
        public void onWritable() {}

        @Override
        public void onClosed(String reason) {
            closed = reason;
        }
    }

    /** One end of a socket whose input waits for the test. */
    private final class End implements Connection {
        final Deque<Runnable> input = new ArrayDeque<>();
        End other;
        Listener listener;
        boolean closed;

        @Override
        public boolean writable() {
            return true;
        }

        @Override
        public boolean isOutdated() {
            return true;
        }

        @Override
        public boolean mayBe(String member) {
            return member.equals(certified);
        }

        @Override
        public void write(byte[] prefix, byte[] body, int offset, int length) {
            other.input.add(() -> other.read(Connection.chunk(prefix, body, offset, length)));
        }

        void read(ByteBuffer chunk) {
            if (listener != null) {
                listener.onChunk(chunk);
                return;
            }
            listener = RenewableLink.accept(accepted, this, chunk, link -> {
                acceptor.link = (RenewableLink) link;
                return acceptor;
            });
            if (listener == null) {
                close();
            }
        }

        @Override
        public void close() {
            closed = true;
            other.input.add(() -> {
                other.closed = true;
                if (other.listener != null) {
                    other.listener.onClosed("closed");
                }
            });
        }
    }

    @BeforeEach
    void connect() {
        dialer.link = (RenewableLink) RenewableLink.dial(
                new HashMap<>(),
                listener -> {
                    End near = new End();
                    near.other = new End();
                    near.other.other = near;
                    near.listener = listener;
                    near.input.add(listener::onWritable);
                    ends.addAll(List.of(near, near.other));
                    return near;
                },
                dialer);
        dialer.send();
        settle();
        assertTrue(dialer.link.mayBe("peer") && acceptor.link.mayBe("peer"));
    }

    private boolean step(int choice) {
        List<End> ready =
                ends.stream().filter(end -> !end.closed && !end.input.isEmpty()).toList();
        if (!ready.isEmpty()) {
            ready.get(choice % ready.size()).input.remove().run();
        }
        return !ready.isEmpty();
    }

    private void settle() {
        while (step(0)) {
            // Each step delivers one input.
        }
    }

    @Seeded(3)
    void chunksArriveOnceAndInOrderHoweverRenewalsInterleave(long seed) {
        Random random = new Random(seed);
        for (int i = 0; i < 10_000; i++) {
            User user = random.nextBoolean() ? dialer : acceptor;
            switch (random.nextInt(8)) {
                case 0 -> user.link.renewIfOutdated();
                case 1, 2 -> user.send();
                default -> step(random.nextInt(12));
            }
        }
        settle();
        assertEquals(List.of(dialer.sent, acceptor.sent), List.of(acceptor.received, dialer.received));
        assertTrue(ends.size() > 200 && dialer.link.writable() && acceptor.link.writable());
        assertEquals(2, ends.stream().filter(end -> !end.closed).count());
    }

    @Test
    void aLinkDoesNotMoveToAnotherMembersCertificate() {
        certified = "other";
        assertTrue(dialer.link.mayBe("other"));
        dialer.link.renewIfOutdated();
        settle();
        assertNotNull(dialer.closed);
        assertEquals(Map.of(), accepted);
    }
}
