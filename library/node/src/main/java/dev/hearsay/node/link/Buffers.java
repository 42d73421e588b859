package dev.hearsay.node.link;

import dev.hearsay.api.message.Request;

/**
 * Counts the bytes of the frames that all links hold in one direction. Shared state has a limit of its own, so that neither
 * newcomers nor a flood of requests can take the other's room. On the loop.
 */
final class Buffers {
    /** Room for 32 chunks, or for one frame of any size. */
    static final int MAX_STATE_BYTES = Request.MAX_BYTES;

    private final Links links;
    private final LinkCount figure;
    private long stateBytes;

    Buffers(Links links, LinkCount figure) {
        this.links = links;
        this.figure = figure;
    }

    boolean hasRoom(Frame.Kind kind, long bytes) {
        return kind == Frame.Kind.STATE
                ? stateBytes + bytes <= MAX_STATE_BYTES
                : links.counters.get(figure) - stateBytes + bytes <= links.config.maxBufferedBytes();
    }

    void add(Frame.Kind kind, long bytes) {
        stateBytes += kind == Frame.Kind.STATE ? bytes : 0;
        links.counters.add(figure, bytes);
    }
}
