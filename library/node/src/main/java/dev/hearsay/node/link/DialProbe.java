package dev.hearsay.node.link;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Address;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Dials a member once and directly, only to see whether its machine accepts or refuses. On the loop. */
final class DialProbe implements Connection.Listener {
    private final Runnable onAccepted;
    private final Runnable onRefused;
    private @Nullable Connection connection;
    private Runnable cancelTimer = () -> {};

    DialProbe(Runnable onAccepted, Runnable onRefused) {
        this.onAccepted = onAccepted;
        this.onRefused = onRefused;
    }

    void start(Links links, String member, Address address) {
        connection = links.dial(member, address, this);
        cancelTimer = links.loop.schedule(this::end, links.handshakeNanos);
    }

    @Override
    public void onRefused(String reason) {
        end();
        onRefused.run();
    }

    @Override
    public void onChunk(ByteBuffer chunk) {
        end();
    }

    @Override
    public void onWritable() {
        onAccepted();
    }

    @Override
    public void onAccepted() {
        end();
        onAccepted.run();
    }

    @Override
    public void onClosed(String reason) {
        end();
    }

    private void end() {
        cancelTimer.run();
        requireNonNull(connection).close();
    }
}
