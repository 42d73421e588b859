package dev.hearsay.gossipsub.net;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Identity;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerException;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.AddressLimits;
import dev.hearsay.gossipsub.node.HostSettings;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.wire.Recorder;
import dev.hearsay.gossipsub.wire.Recorder.Outcome;
import io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Hosts on loopback. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class NettyHostTest {
    private static final Multiaddr ANY_PORT = Multiaddr.parse("/ip4/127.0.0.1/tcp/0");

    private final List<AutoCloseable> open = new ArrayList<>();

    private final class Side extends Recorder {
        final Identity identity;
        final NettyHost host;

        Side(Identity identity, Multiaddr listen) {
            this.identity = identity;
            host = NettyHost.open(
                    new HostSettings(
                            identity, List.of(listen), List.of(), false, 1 << 20, 10, AddressLimits.DEFAULTS, "test"),
                    2 << 20);
            open.add(host::close);
            host.start(this);
        }

        Side() {
            this(Identity.generate(), ANY_PORT);
        }

        PeerId id() {
            return identity.peerId();
        }

        Multiaddr address() {
            return host.addresses().get(0);
        }

        <T> Outcome<T> ask(Consumer<Outcome<T>> action) {
            Outcome<T> outcome = new Outcome<>();
            host.execute(() -> action.accept(outcome));
            return outcome;
        }

        Outcome<PeerId> dial(Multiaddr address) {
            return ask(reply -> host.dial(address, reply));
        }

        boolean reaches(Side other) {
            return this.<Long>ask(reply -> host.ping(other.id(), reply)).join().matches("\\d+");
        }

        void awaitGossip() {
            until(() -> log.contains("gossips V1_2"));
        }
    }

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable resource : open) {
            resource.close();
        }
    }

    @Test
    void aFailedDialNamesTheCause() throws IOException {
        Side a = new Side();
        Side b = new Side();
        ServerSocket web = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Multiaddr webAddress = ANY_PORT.withPort(web.getLocalPort());
        Outcome<PeerId> toWeb = a.dial(webAddress);
        try (web;
                Socket client = web.accept()) {
            client.getOutputStream().write(Bytes.of("HTTP/1.1 400").toArray());
            assertEquals("failed: the other side does not speak libp2p: it began with \"HTTP/1.1 400\"", toWeb.join());
        }
        PeerId other = Identity.generate().peerId();

        assertEquals("failed: connection refused", a.dial(webAddress).join());
        assertEquals(
                "failed: the peer there is " + b.id() + ", not " + other,
                a.dial(b.address().withPeerId(other)).join());
        assertTrue(a.dial(ANY_PORT).join().contains("only for listening"));
        assertEquals(List.of(), a.log);
        until(() -> b.drops.contains(DropReason.HANDSHAKE_FAILED));
    }

    @Test
    void aPortInUseIsNamedAndIsFreeAfterTheClose() {
        Side a = new Side();
        assertEquals(
                "cannot listen on " + a.address()
                        + ": address already in use. Choose another port, or 0 for any free one",
                assertThrows(PeerException.class, () -> new Side(a.identity, a.address()))
                        .getMessage());
        new Side().dial(a.address()).join();
        a.host.close();
        assertEquals(a.address(), new Side(a.identity, a.address()).address());
    }

    @Test
    void aNameIsLookedUp() {
        Side b = new Side();
        Multiaddr named = Multiaddr.parse("/dns/localhost/tcp/" + b.address().port());
        assertEquals(b.id().toString(), new Side().dial(named).join());
    }

    @Test
    void severalDialsToOnePeerMakeOneConnection() {
        Side a = new Side();
        Side b = new Side();
        List<Outcome<PeerId>> dials = List.of(a.dial(b.address()), a.dial(b.address()), a.dial(b.address()));
        dials.forEach(dial -> assertEquals(b.id().toString(), dial.join()));
        assertEquals(b.id().toString(), a.dial(b.address()).join());

        assertTrue(a.reaches(b));
        assertEquals(List.of("connected out"), connections(a));
        assertEquals(List.of("connected in"), connections(b));
    }

    @Test
    void peersThatDialEachOtherAtOnceKeepOneConnection() {
        for (int i = 0; i < 10; i++) {
            Side a = new Side();
            Side b = new Side();
            List.of(a.dial(b.address()), b.dial(a.address()))
                    .forEach(dial -> assertTrue(dial.join().startsWith("12D3"), dial::join));
            until(() -> a.reaches(b) && b.reaches(a));
        }
    }

    @Test
    void aRestartedPeerReplacesItsOldConnection() {
        Side a = new Side();
        Side before = new Side();
        before.dial(a.address()).join();
        a.awaitGossip();
        Side after = new Side(before.identity, ANY_PORT);
        after.dial(a.address()).join();

        assertTrue(after.reaches(a));
        assertEquals(
                List.of("connected in", "disconnected: a newer connection has replaced it", "connected in"),
                connections(a));
    }

    @Test
    void strangersCannotTakeTheConnectionsThatAreKeptForDialing() {
        Side a = new Side();
        for (int i = 0; i < 8; i++) {
            Side stranger = new Side();
            stranger.dial(a.address()).join();
            stranger.awaitGossip();
        }
        String ninth = new Side().dial(a.address()).join();

        assertTrue(ninth.contains("may have too many connections"), ninth);
        assertEquals(List.of(DropReason.CONNECTION_LIMIT), a.drops);
        assertTrue(a.dial(new Side().address()).join().startsWith("12D3"));
        assertTrue(a.dial(new Side().address()).join().startsWith("12D3"));
        assertEquals(
                "failed: this peer has reached maxConnections, 10",
                a.dial(new Side().address()).join());
    }

    @Test
    void silentSocketsDoNotKeepOthersOut() throws IOException {
        Side a = new Side();
        for (int i = 0; i < Channels.MAX_HANDSHAKES + 5; i++) {
            open.add(new Socket(InetAddress.getLoopbackAddress(), a.address().port()));
        }
        assertEquals(a.id().toString(), new Side().dial(a.address()).join());
        assertTrue(Collections.frequency(a.drops, DropReason.HANDSHAKE_FAILED) >= 6);
    }

    /** The sockets are never connected, and the addresses are only claimed for them. */
    @Test
    void oneNetworkGetsOnlyItsShareOfConnections() {
        Side a = new Side();
        Outcome<Integer> accepted = a.ask(reply -> {
            Channels channels = a.host.channels();
            for (int i = 0; i < AddressLimits.DEFAULTS.maxConnections() + 2; i++) {
                channels.accept(new NioSocketChannel(), Multiaddr.parse("/ip6/2001:db8::" + i + "/tcp/1"));
            }
            channels.accept(new NioSocketChannel(), Multiaddr.parse("/ip6/2001:db8:0:1::/tcp/1"));
            reply.done(channels.all().size());
        });

        assertEquals(String.valueOf(AddressLimits.DEFAULTS.maxConnections() + 1), accepted.join());
        assertEquals(Collections.nCopies(2, DropReason.CONNECTION_LIMIT), a.drops);
    }

    @Test
    void thePeerThatMakesUsHoldMostIsDisconnected() {
        Side a = new Side();
        Side modest = new Side();
        Side greedy = new Side();
        a.handler = (body, answer) -> answer.done(Bytes.adopt(new byte[1 << 20]));
        a.host.execute(() -> a.host.serve("/large"));
        modest.dial(a.address()).join();
        greedy.dial(a.address()).join();
        greedy.host.execute(() -> {
            for (int i = 0; i < 8; i++) {
                greedy.host.request(
                        a.id(), "/large", Bytes.EMPTY, Duration.ofMinutes(1).toNanos(), new Outcome<>());
            }
        });

        until(() -> connections(a).size() == 3);
        assertTrue(connections(a).get(2).contains("took the most memory"), a.log::toString);
        assertTrue(modest.reaches(a));
    }

    @Test
    void aRequestTimesOutAndOneToAStrangerFails() {
        Side a = new Side();
        Side b = new Side();
        b.handler = (body, answer) -> {};
        b.host.execute(() -> b.host.serve("/slow"));
        Consumer<Outcome<Bytes>> request =
                reply -> a.host.request(b.id(), "/slow", Bytes.EMPTY, MILLISECONDS.toNanos(50), reply);

        assertEquals("failed: not connected", a.ask(request).join());
        a.dial(b.address()).join();
        assertEquals("failed: no answer within 50ms", a.ask(request).join());
    }

    @Test
    void whatIsQueuedGoesOutBeforeADisconnect() {
        Side a = new Side();
        Side b = new Side();
        a.dial(b.address()).join();
        a.awaitGossip();
        b.awaitGossip();
        Rpc.Message message = new Rpc.Message("t", Bytes.of("last words"), null, null, null, null);
        Outcome<Void> written = a.ask(reply -> {
            a.host.disconnect(b.id(), "enough");
            a.host.send(b.id(), MessageId.of(new byte[1]), message, reply);
        });

        assertEquals("null", written.join());
        until(() -> connections(b).size() == 2);
        assertEquals(List.of(Rpc.of(message)), b.rpcs);
        assertEquals(List.of("connected out", "disconnected: enough"), connections(a));
    }

    private static List<String> connections(Side side) {
        return side.log.stream().filter(line -> line.contains("connected")).toList();
    }

    private static void until(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(5)).atMost(Duration.ofMinutes(1)).until(condition);
    }
}
