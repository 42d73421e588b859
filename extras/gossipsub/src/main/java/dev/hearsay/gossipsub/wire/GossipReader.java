package dev.hearsay.gossipsub.wire;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.router.Rpc;
import java.io.IOException;

/**
 * Reads a peer's GossipSub stream. An RPC that is too large or malformed is skipped and counted. The stream goes on,
 * because some implementations would not open another one.
 */
final class GossipReader implements Stream.Handler {
    private final Session session;
    private final int maxMessageBytes;
    private long toSkip;

    GossipReader(Session session, int maxMessageBytes) {
        this.session = session;
        this.maxMessageBytes = maxMessageBytes;
    }

    @Override
    public void readable(Stream stream) throws IOException {
        stream.mayIdle = true;
        do {
            stream.paused = !session.takesRpcs();
        } while (!stream.paused && !stream.closed && readOne(stream.in));
        if (stream.ended && !stream.paused) {
            stream.finish();
        }
    }

    private boolean readOne(Buffer in) throws WireException {
        int skipped = (int) Math.min(toSkip, in.size());
        in.skip(skipped);
        toSkip -= skipped;
        long length = in.peekVarint();
        int limit = Math.max(Bounds.MAX_RPC_BYTES, maxMessageBytes);
        if (length > limit) {
            toSkip = in.readVarint();
            session.dropped(
                    DropReason.OVERSIZED,
                    "a frame has " + length + " bytes, and the limit is " + limit
                            + ". A larger maxMessageBytes raises it");
            return true;
        }
        if (length < 0 || in.size() - in.varintLength(0) < length) {
            return false;
        }
        int size = (int) in.readVarint();
        Rpc rpc;
        try {
            rpc = new RpcDecoder(new ProtoReader(in.array(), in.start(), size), maxMessageBytes, session::dropped)
                    .read();
        } catch (IOException e) {
            session.dropped(DropReason.MALFORMED, Session.describe(e));
            return true;
        } finally {
            in.skip(size);
        }
        session.received(rpc);
        return true;
    }
}
