package dev.hearsay.experiment.spread;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.StreamMessage;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.sim.Codec;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.wire.MemberlistSizes;

/**
 * Counts the bytes that simulated nodes send about shared state, by purpose: UDP payload exactly as on the wire, and
 * stream messages.
 */
public final class StateTraffic implements Simulation.Listener, Codec {
    /** Bytes of a hash in a message. */
    private static final int HASH = Long.BYTES;

    private final Sizes sizes = new MemberlistSizes();

    /** Bytes of the summaries that begin an exchange, or answer that both sides are equal. */
    public long sums;

    /** Bytes of the cells of sketches, and of requests for more. */
    public long cells;

    /** Bytes of requests for entries. */
    public long wants;

    /** Bytes of announced hashes. */
    public long announcements;

    /** Bytes of entries, with the packets around them. */
    public long payload;

    /** Entries sent. */
    public long copies;

    /** Hashes announced. */
    public long announced;

    /** Hashes asked for. */
    public long wanted;

    /** Requests and replies over streams. */
    public long overStreams;

    /** Starts again from nothing. */
    public void clear() {
        sums = 0;
        cells = 0;
        wants = 0;
        announcements = 0;
        payload = 0;
        copies = 0;
        announced = 0;
        wanted = 0;
        overStreams = 0;
    }

    /** Returns all bytes except those of summaries, which are sent whether or not anything was written. */
    public long forNews() {
        return cells + wants + announcements + payload;
    }

    @Override
    public void onSent(SimNode from, Address to, Message message) {
        if (message instanceof Message.State state) {
            count(state.frame(), sizes.packet(message));
        }
    }

    @Override
    public Message packet(SimNode from, SimNode to, Message message) {
        return message;
    }

    @Override
    public StreamMessage stream(SimNode from, SimNode to, StreamMessage message) {
        if (message instanceof StreamMessage.StateExchange state) {
            overStreams++;
            count(state.frame(), sizes.of(message));
        }
        return message;
    }

    private void count(StateFrame frame, long bytes) {
        switch (frame) {
            case StateFrame.Summary _ -> sums += bytes;
            case StateFrame.Cells _, StateFrame.MoreCells _ -> cells += bytes;
            case StateFrame.Want want -> {
                wanted += want.hashes().size();
                wants += bytes;
            }
            case StateFrame.News news -> {
                int named = news.announced().size() + news.large().size();
                long naming = news.entries().isEmpty() ? bytes : (long) named * HASH;
                announced += named;
                copies += news.entries().size();
                announcements += naming;
                payload += bytes - naming;
            }
            default -> {
                copies += frame instanceof StateFrame.Chunk chunk
                        ? chunk.entries().size()
                        : frame instanceof StateFrame.Offer offer
                                ? offer.entries().size()
                                : 0;
                payload += bytes;
            }
        }
    }
}
