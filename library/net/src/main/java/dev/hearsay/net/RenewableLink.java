package dev.hearsay.net;

import dev.hearsay.node.link.Connection;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A link's connection over TLS, which moves to a new socket when either side's certificate is renewed. A socket is closed
 * when its certificates expire, TLS 1.3 cannot renegotiate, and a busy link never closes by itself. The link notices
 * only a short lack of room. On the loop.
 *
 * <pre>
 *   dialer                 acceptor
 *     |--- OPEN id ----------&gt;|    the first chunk, with a secret id
 *     |&lt;-- RENEW -------------|    if the acceptor's certificate is the renewed one
 *     |=== RESUME id ========&gt;|    on a new socket, after a new handshake
 *     |&lt;-- END ---------------|    each side's last chunk on the old socket,
 *     |--- END --------------&gt;|    which the acceptor then closes
 * </pre>
 */
final class RenewableLink implements Connection {
    // The link's own chunks have positive types.
    private static final byte OPEN = -1;
    private static final byte RENEW = -2;
    private static final byte RESUME = -3;
    private static final byte END = -4;
    private static final int CONTROL_BYTES = 1 + 2 * Long.BYTES;

    /** Most bytes that may overtake the END. Only a link's small control chunks can. */
    private static final int MAX_EARLY_BYTES = 64 << 10;

    private final Map<UUID, RenewableLink> open;
    private final UUID id;

    /** Null at the acceptor. */
    private final @Nullable Function<Listener, Connection> dialer;

    private final Deque<ByteBuffer> early = new ArrayDeque<>();
    private int earlyBytes;
    private @Nullable Listener listener;
    private String member = "";

    @SuppressWarnings("NullAway.Init") // Set by both factories.
    private Leg current;

    /** The dialer's new socket, until the END arrives. */
    private @Nullable Leg next;

    /** The old socket, from this side's END until it is closed. */
    private @Nullable Leg previous;

    private RenewableLink(Map<UUID, RenewableLink> open, UUID id, @Nullable Function<Listener, Connection> dialer) {
        this.open = open;
        this.id = id;
        this.dialer = dialer;
    }

    static Connection dial(Map<UUID, RenewableLink> open, Function<Listener, Connection> dialer, Listener listener) {
        RenewableLink link = new RenewableLink(open, UUID.randomUUID(), dialer);
        link.listener = listener;
        link.current = link.new Leg(dialer);
        return link;
    }

    /** Takes an accepted socket with its first chunk, and returns the listener for the rest; null to refuse it. */
    static @Nullable Listener accept(
            Map<UUID, RenewableLink> open,
            Connection socket,
            ByteBuffer first,
            Function<Connection, Listener> acceptor) {
        if (first.remaining() != CONTROL_BYTES) {
            return null;
        }
        byte type = first.get();
        UUID id = new UUID(first.getLong(), first.getLong());
        RenewableLink link = open.get(id);
        if (type == OPEN && link == null) {
            link = new RenewableLink(open, id, null);
            link.current = link.new Leg(leg -> socket);
            open.put(id, link);
            link.listener = acceptor.apply(link);
        } else if (type == RESUME
                && link != null
                && link.dialer == null
                && link.previous == null
                && socket.mayBe(link.member)) {
            link.moveTo(link.new Leg(leg -> socket));
        } else {
            return null;
        }
        return link.current;
    }

    void renewIfOutdated() {
        if (listener == null || !current.socket.isOutdated()) {
            return;
        }
        if (dialer == null) {
            current.send(RENEW);
        } else {
            renew();
        }
    }

    private void renew() {
        if (dialer != null && next == null && previous == null) {
            next = new Leg(dialer);
        }
    }

    private void moveTo(Leg leg) {
        current.send(END);
        previous = current;
        current = leg;
        next = null;
    }

    @Override
    public boolean mayBe(String name) {
        member = name;
        return current.socket.mayBe(name);
    }

    @Override
    public boolean writable() {
        return previous == null && current.socket.writable();
    }

    @Override
    public void write(byte[] prefix, byte[] body, int offset, int length) {
        if (dialer != null && listener != null && !current.introduced) {
            open.put(id, this);
            current.introduce(OPEN);
        }
        current.socket.write(prefix, body, offset, length);
    }

    @Override
    public void close() {
        end(Connection::close);
    }

    @Override
    public void abort() {
        end(Connection::abort);
    }

    private void end(Consumer<Connection> how) {
        listener = null;
        open.remove(id, this);
        Stream.of(previous, current, next).filter(Objects::nonNull).forEach(leg -> how.accept(leg.socket));
    }

    private void fail(String reason) {
        Listener last = listener;
        abort();
        if (last != null) {
            last.onClosed(reason);
        }
    }

    private void tell(Consumer<Listener> news) {
        if (listener != null) {
            news.accept(listener);
        }
    }

    /** One socket. */
    private final class Leg implements Listener {
        final Connection socket;
        boolean introduced;

        /** Whether the peer's END has arrived. */
        boolean ended;

        Leg(Function<Listener, Connection> opener) {
            this.socket = opener.apply(this);
        }

        void introduce(byte type) {
            introduced = true;
            send(type);
        }

        void send(byte type) {
            byte[] chunk = ByteBuffer.allocate(CONTROL_BYTES)
                    .put(type)
                    .putLong(id.getMostSignificantBits())
                    .putLong(id.getLeastSignificantBits())
                    .array();
            socket.write(chunk, chunk, 0, 0);
        }

        @Override
        public void onChunk(ByteBuffer chunk) {
            if (!chunk.hasRemaining() || ended || (this == next && !introduced) || earlyBytes > MAX_EARLY_BYTES) {
                fail("it sent an unexpected chunk");
            } else if (this == next || (this == current && previous != null && !previous.ended)) {
                earlyBytes += chunk.remaining();
                early.add(ByteBuffer.allocate(chunk.remaining()).put(chunk).flip());
            } else {
                switch (chunk.get(chunk.position())) {
                    case RENEW -> renew();
                    case END -> onEnd();
                    default -> tell(link -> link.onChunk(chunk));
                }
            }
        }

        private void onEnd() {
            ended = true;
            if (this == previous) {
                previous = null;
                socket.close();
            } else if (next != null && next.introduced) {
                moveTo(next);
            } else {
                fail("its new connection was lost");
                return;
            }
            List<ByteBuffer> waiting = List.copyOf(early);
            early.clear();
            earlyBytes = 0;
            waiting.forEach(current::onChunk);
            tell(Listener::onWritable);
        }

        @Override
        public void onWritable() {
            if (this != next) {
                tell(Listener::onWritable);
            } else if (!socket.mayBe(member)) {
                fail("its new certificate does not name '" + member + "'");
            } else if (!introduced) {
                introduce(RESUME);
            }
        }

        @Override
        public void onBytes() {
            tell(Listener::onBytes);
        }

        @Override
        public void onClosed(String reason) {
            if (this == next && !introduced) {
                // The old socket still works, and the next poll tries again.
                next = null;
            } else if (this == previous && ended) {
                previous = null;
                tell(Listener::onWritable);
            } else {
                fail(reason);
            }
        }
    }
}
