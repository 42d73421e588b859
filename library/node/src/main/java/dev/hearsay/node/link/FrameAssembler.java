package dev.hearsay.node.link;

import static dev.hearsay.wire.binary.Width.U16;

import dev.hearsay.api.message.Request;
import dev.hearsay.wire.binary.BinaryReader;
import org.jspecify.annotations.Nullable;

/** Joins the chunks of one kind on one link into frames. */
final class FrameAssembler {
    private final Links links;
    private final Link link;
    private final Frame.Kind kind;

    /** Null between frames, and while one is skipped. */
    private @Nullable Frame partial;

    private int missing;

    FrameAssembler(Links links, Link link, Frame.Kind kind) {
        this.links = links;
        this.link = link;
        this.kind = kind;
    }

    void onFirst(BinaryReader chunk) {
        int length = chunk.i32();
        byte[] head = chunk.bytes(U16);
        if (missing > 0
                || length < chunk.remaining()
                || length > Request.MAX_BYTES
                || head.length > Frame.MAX_HEAD_BYTES) {
            link.fail("it sent a frame with a wrong length");
        } else if (length == chunk.remaining()) {
            links.receiver(kind).onFrame(link, new Frame(kind, head, chunk.rest()));
        } else if (!links.partial.hasRoom(kind, length)) {
            missing = length - chunk.remaining();
            links.counters.add(LinkCount.LINK_FRAMES_DROPPED, 1);
            links.receiver(kind).onDropped(link, head);
        } else {
            missing = length;
            partial = new Frame(kind, head, new byte[length]);
            links.partial.add(kind, length);
            onMore(chunk);
        }
    }

    void onMore(BinaryReader chunk) {
        int length = chunk.remaining();
        if (length == 0 || length > missing) {
            link.fail("it sent a piece that belongs to no frame");
            return;
        }
        missing -= length;
        Frame frame = partial;
        if (frame != null) {
            chunk.restInto(frame.body(), frame.body().length - missing - length);
            if (missing == 0) {
                clear();
                links.receiver(kind).onFrame(link, frame);
            }
        }
    }

    boolean busy() {
        return missing > 0;
    }

    void clear() {
        if (partial != null) {
            links.partial.add(kind, -partial.body().length);
            partial = null;
        }
    }
}
