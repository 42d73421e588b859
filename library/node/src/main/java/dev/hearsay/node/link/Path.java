package dev.hearsay.node.link;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * A link's connection, which can move from a {@link Tunnel} to a direct connection or to another tunnel. The link notices
 * nothing, so open calls go on. Each of those connections is a <i>leg</i>. The {@link DialedPath} decides when to move. On the loop.
 *
 * <pre>
 *   dialer                 acceptor
 *     |--- BEGIN id ---------&gt;|    the first chunk, if the first leg is a tunnel
 *     |=== RESUME move id ===&gt;|    on the new leg
 *     |&lt;-- END move id -------|    each side's last chunk on the old leg
 *     |--- END move id ------&gt;|
 * </pre>
 */
class Path implements Connection {
    /** More than a link has in flight until its move is over. */
    private static final int MAX_EARLY_BYTES = 2 * Tunnel.WINDOW_BYTES;

    /** A connection, and the path that hears of it. */
    static final class Leg implements Listener {
        /** Whether the member's machine has accepted the dial, so that a failure is the member's own answer. */
        boolean accepted;

        /** Names the move to this leg: a number, a space and the path's id. */
        String move = "";

        private Path path;

        @SuppressWarnings("NullAway.Init") // The dial needs the listener first.
        Connection connection;

        Leg(Path path) {
            this.path = path;
        }

        void send(byte type, String text) {
            byte[] content = text.getBytes(UTF_8);
            connection.write(new byte[] {type}, content, 0, content.length);
        }

        @Override
        public void onAccepted() {
            accepted = true;
        }

        @Override
        public void onChunk(ByteBuffer chunk) {
            path.onChunk(this, chunk);
        }

        @Override
        public void onBytes() {
            path.listener.onBytes();
        }

        @Override
        public void onWritable() {
            path.onWritable(this);
        }

        @Override
        public void onClosed(String reason) {
            path.onClosed(this, reason);
        }
    }

    final Links links;
    final Link link;
    final Listener listener;

    /** Null before the first leg has connected, and after the end. */
    @Nullable Leg reading;

    /** The new leg, until the END arrives on the old one. */
    @Nullable Leg next;

    /** Empty unless the first leg was a tunnel. */
    String id = "";

    private @Nullable Leg writing;

    /** The chunks that have overtaken the END. */
    private final Deque<ByteBuffer> early = new ArrayDeque<>(0);

    private int earlyBytes;

    Path(Links links, Link link) {
        this.links = links;
        this.link = link;
        this.listener = link.listener;
    }

    /** Gives a new link the connection that a peer has opened, and returns the connection's listener. */
    static Listener accept(Links links, Link link, Connection connection) {
        Path path = new Path(links, link);
        Leg leg = new Leg(path);
        leg.connection = connection;
        path.use(leg);
        link.accept(path);
        return leg;
    }

    final void use(@Nullable Leg leg) {
        reading = leg;
        writing = leg;
    }

    private void onChunk(Leg leg, ByteBuffer chunk) {
        byte type = chunk.hasRemaining() ? chunk.get(chunk.position()) : 0;
        if (leg == next) {
            earlyBytes += chunk.remaining() + Integer.BYTES;
            early.add(ByteBuffer.allocate(chunk.remaining()).put(chunk).flip());
            if (earlyBytes > MAX_EARLY_BYTES) {
                link.fail("it has exceeded the window of a relay");
            }
        } else if (type == ChunkTypes.END) {
            finishMove(leg, textIn(chunk));
        } else if (type == ChunkTypes.BEGIN && link.awaitsHello() && id.isEmpty() && relay() != null) {
            id = textIn(chunk);
            links.paths.onRelayed(this);
        } else if (type == ChunkTypes.RESUME && link.awaitsHello()) {
            leg.move = textIn(chunk);
            handOver(leg, links.paths.find(leg.move.substring(leg.move.indexOf(' ') + 1)));
        } else {
            listener.onChunk(chunk);
        }
    }

    private static String textIn(ByteBuffer chunk) {
        return UTF_8.decode(chunk.position(chunk.position() + 1)).toString();
    }

    /** The connection belongs to another link, so the one that has accepted it is not needed. */
    @SuppressWarnings("ReferenceEquality")
    private void handOver(Leg leg, @Nullable Path moving) {
        if (moving != null && moving != this && moving.next == null && moving.link.isInbound()) {
            use(null);
            leg.path = moving;
            moving.next = leg;
            moving.switchWriting();
        }
        link.close();
    }

    private void switchWriting() {
        requireNonNull(writing).send(ChunkTypes.END, requireNonNull(next).move);
        writing = next;
    }

    private void finishMove(Leg old, String move) {
        Leg current = next;
        if (current == null || !current.move.equals(move)) {
            link.fail("it has moved to a connection that has ended");
            return;
        }
        if (writing == old) {
            switchWriting();
        }
        old.connection.close();
        reading = current;
        next = null;
        onMoved();
        while (!early.isEmpty()) {
            listener.onChunk(early.remove());
        }
        earlyBytes = 0;
    }

    void onMoved() {
        links.paths.onMoved(this);
    }

    void onWritable(Leg leg) {
        if (leg == writing) {
            listener.onWritable();
        }
    }

    void onClosed(Leg leg, String reason) {
        listener.onClosed(reason);
    }

    @Override
    public @Nullable String relay() {
        return reading == null ? null : reading.connection.relay();
    }

    @Override
    public boolean mayBe(String member) {
        return reading != null && reading.connection.mayBe(member);
    }

    @Override
    public boolean writable() {
        return writing != null && writing.connection.writable();
    }

    @Override
    public void write(byte[] prefix, byte[] body, int offset, int length) {
        requireNonNull(writing).connection.write(prefix, body, offset, length);
    }

    @Override
    public final void close() {
        end(false);
    }

    @Override
    public final void abort() {
        end(true);
    }

    void end(boolean abort) {
        drop(reading, abort);
        drop(next, abort);
        use(null);
        next = null;
        early.clear();
        if (!id.isEmpty()) {
            links.paths.onMoved(this);
        }
    }

    static void drop(@Nullable Leg leg, boolean abort) {
        if (leg != null && abort) {
            leg.connection.abort();
        } else if (leg != null) {
            leg.connection.close();
        }
    }
}
