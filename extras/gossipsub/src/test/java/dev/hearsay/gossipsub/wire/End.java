package dev.hearsay.gossipsub.wire;

import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.AddressLimits;
import dev.hearsay.gossipsub.node.HostSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Random;

/** One end of a connection in memory. It gives output only after asking to write, as it would to a driver. */
final class End extends Recorder implements Connection.Listener {
    static final int MAX_MESSAGE_BYTES = 1 << 20;
    static final Multiaddr ADDRESS = Multiaddr.parse("/ip4/192.0.2.1/tcp/1");

    final LocalPeer local;
    final Connection connection;
    Session session;

    private final Random pieces = new Random(1);
    private boolean wantsWrite = true;

    End(LocalPeer local, Multiaddr remote, boolean dialled) {
        this.local = local;
        connection = new Connection(local, remote, dialled, this, this);
    }

    static LocalPeer local(int number, boolean mplex) {
        byte[] seed = new byte[32];
        Arrays.fill(seed, (byte) number);
        HostSettings settings = new HostSettings(
                Identity.fromSeed(seed),
                List.of(),
                List.of(),
                mplex,
                MAX_MESSAGE_BYTES,
                10,
                AddressLimits.DEFAULTS,
                "a\n" + number);
        return new LocalPeer(settings, List.of(ADDRESS), 1, new Random(number)::nextLong);
    }

    /** Carries bytes both ways until neither end has any. */
    static void settle(End a, End b) throws IOException {
        boolean moved = true;
        while (moved) {
            moved = a.sendTo(b);
            moved |= b.sendTo(a);
        }
    }

    /** Carries one record in pieces of any size, if there is one and the other end reads. */
    boolean sendTo(End other) throws IOException {
        if (!wantsWrite || (other.session != null && !other.session.wantsInput())) {
            return false;
        }
        Buffer out = connection.output();
        byte[] bytes = out.take(out.size());
        wantsWrite = bytes.length > 0;
        for (int at = 0; at < bytes.length; ) {
            int length = Math.min(bytes.length - at, 1 + pieces.nextInt(1 << pieces.nextInt(16)));
            other.connection.receive(ByteBuffer.wrap(bytes, at, length));
            at += length;
        }
        return bytes.length > 0;
    }

    @Override
    public void secured(PeerId peer) {
        log.add("secured " + peer);
    }

    @Override
    public void opened(Session opened) {
        session = opened;
    }

    @Override
    public void wantsWrite() {
        wantsWrite = true;
    }
}
