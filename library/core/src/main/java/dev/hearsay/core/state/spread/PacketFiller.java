package dev.hearsay.core.state.spread;

import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.Hashes;
import dev.hearsay.core.state.StateFrame;
import dev.hearsay.core.state.spread.HotQueue.HotEntry;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fills packets with entries and hashes, in the order given. An entry that exceeds the usual size gets a longer packet
 * to itself. One that fits into no packet is announced as large.
 */
final class PacketFiller {
    private final int room;
    private final int most;
    private final List<Packet> packets = new ArrayList<>();
    private int left;

    /** Fills packets up to {@code room} bytes, or up to {@code most} for a single entry. */
    PacketFiller(int room, int most) {
        this.room = room;
        this.most = most;
    }

    /** One packet, and the queued entries that it pushes or announces. */
    static final class Packet {
        private final List<StateFrame.Pushed> entries = new ArrayList<>();
        private final Hashes announced;
        private final Hashes large = new Hashes();
        private final List<HotEntry> told = new ArrayList<>();

        private Packet(Hashes announced) {
            this.announced = announced;
        }

        /** Returns the packet's frame. Call it only after filling has ended. */
        StateFrame.News news() {
            return new StateFrame.News(List.copyOf(entries), announced, large);
        }

        private void tell(@Nullable HotEntry entry) {
            if (entry != null) {
                told.add(entry);
            }
        }

        List<HotEntry> told() {
            return told;
        }
    }

    List<Packet> packets() {
        return packets;
    }

    /** Puts an entry and its companions into one packet. {@code bytes} is the size of them all. */
    void push(Entry entry, List<Entry> companions, int hops, int bytes, @Nullable HotEntry told) {
        if (bytes > most) {
            announce(entry, bytes, told);
        } else if (!companions.isEmpty()
                && !packets.isEmpty()
                && last().entries.stream().anyMatch(pushed -> pushed.entry().equals(entry))) {
            // It has come as the companion of another.
            last().tell(told);
        } else {
            Packet packet = packet(bytes, told);
            packet.entries.add(new StateFrame.Pushed(entry, hops));
            for (int i = 0; i < companions.size(); i++) {
                packet.entries.add(new StateFrame.Pushed(companions.get(i), hops));
            }
        }
    }

    void announce(Entry entry, int bytes, @Nullable HotEntry told) {
        Packet packet = packet(Sending.HASH, told);
        (bytes > most ? packet.large : packet.announced).append(entry.hash());
    }

    /** Announces, in packets of their own, entries that are known to fit into a packet. */
    void announceAll(Hashes hashes) {
        int each = Math.max(1, room / Sending.HASH);
        for (int from = 0; from < hashes.size(); from += each) {
            packets.add(new Packet(hashes.slice(from, from + each)));
            left = 0;
        }
    }

    private Packet packet(int bytes, @Nullable HotEntry told) {
        if (packets.isEmpty() || left < bytes) {
            packets.add(new Packet(new Hashes()));
            left = room;
        }
        left -= bytes;
        last().tell(told);
        return last();
    }

    private Packet last() {
        return packets.get(packets.size() - 1);
    }
}
