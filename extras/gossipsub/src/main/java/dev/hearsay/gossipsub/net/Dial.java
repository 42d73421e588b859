package dev.hearsay.gossipsub.net;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.Host;
import dev.hearsay.gossipsub.node.Reply;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One dial: looks a name up off the loop, then tries its addresses in turn. The last failure is the dial's. */
final class Dial implements Reply<PeerId> {
    /** A name's addresses that are tried. */
    private static final int MAX_ATTEMPTS = 4;

    private final Host host;
    private final Channels channels;
    private final Multiaddr address;
    private final Reply<PeerId> reply;
    private Iterator<InetAddress> untried = List.<InetAddress>of().iterator();

    Dial(Host host, Channels channels, Multiaddr address, Reply<PeerId> reply) {
        this.host = host;
        this.channels = channels;
        this.address = address;
        this.reply = reply;
    }

    void start() {
        if (address.port() == 0 || address.isWildcard()) {
            host.execute(() -> reply.failed(
                    "0.0.0.0, :: and port 0 are only for listening. Use an address that the other peer reports"));
        } else if (address.isName()) {
            host.workers().execute(this::resolve);
        } else {
            resolve();
        }
    }

    private void resolve() {
        try {
            List<InetAddress> found = Sockets.resolve(address);
            host.execute(() -> {
                untried = found.stream().limit(MAX_ATTEMPTS).iterator();
                tryNext();
            });
        } catch (UnknownHostException e) {
            host.execute(() -> reply.failed(Sockets.describe(e)));
        }
    }

    private void tryNext() {
        channels.connect(
                new InetSocketAddress(untried.next(), address.port()),
                address.peerId().orElse(null),
                this);
    }

    @Override
    public void done(@Nullable PeerId peer) {
        reply.done(peer);
    }

    @Override
    public void failed(String cause) {
        if (untried.hasNext()) {
            host.execute(this::tryNext);
        } else {
            reply.failed(cause);
        }
    }
}
