package dev.hearsay.node.link;

import dev.hearsay.node.runtime.NodeLoop;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One end of a node's connection to itself, which needs no socket. */
final class LocalConnection implements Connection {
    private final NodeLoop loop;
    private LocalConnection peer = this;
    private @Nullable Listener listener;

    private LocalConnection(NodeLoop loop) {
        this.loop = loop;
    }

    static Connection dial(Links links, Listener listener) {
        LocalConnection near = new LocalConnection(links.loop);
        LocalConnection far = new LocalConnection(links.loop);
        near.peer = far;
        far.peer = near;
        near.listener = listener;
        far.listener = links.accept(far);
        near.tell(Listener::onWritable);
        return near;
    }

    @Override
    public boolean writable() {
        return true;
    }

    @Override
    public void write(byte[] prefix, byte[] body, int offset, int length) {
        ByteBuffer chunk = Connection.chunk(prefix, body, offset, length);
        peer.tell(other -> other.onChunk(chunk));
    }

    @Override
    public void close() {
        listener = null;
        peer.tell(other -> other.onClosed("the connection was closed"));
    }

    private void tell(Consumer<Listener> news) {
        loop.execute(() -> {
            if (listener != null) {
                news.accept(listener);
            }
        });
    }
}
