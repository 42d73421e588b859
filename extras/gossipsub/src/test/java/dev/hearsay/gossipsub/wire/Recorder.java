package dev.hearsay.gossipsub.wire;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.node.Host;
import dev.hearsay.gossipsub.node.Reply;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.router.Version;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;

/** Keeps what a host or a session reports. Thread-safe. */
public class Recorder implements Host.Events {
    public final List<String> log = new CopyOnWriteArrayList<>();
    public final List<Rpc> rpcs = new CopyOnWriteArrayList<>();
    public final List<DropReason> drops = new CopyOnWriteArrayList<>();
    public volatile Bytes record;
    public volatile BiConsumer<Bytes, Reply<Bytes>> handler = (body, answer) -> answer.done(body);

    /** A reply that completes with its value as text, or with "failed: " and the cause. */
    public static final class Outcome<T> extends CompletableFuture<String> implements Reply<T> {
        @Override
        public void done(T value) {
            end(String.valueOf(value));
        }

        @Override
        public void failed(String cause) {
            end("failed: " + cause);
        }

        private void end(String outcome) {
            if (!complete(outcome)) {
                throw new AssertionError("a second reply: " + outcome);
            }
        }

        /** Returns the outcome, or "pending". */
        public String soFar() {
            return getNow("pending");
        }
    }

    @Override
    public void connected(PeerId peer, Multiaddr remote, boolean outbound) {
        log.add(outbound ? "connected out" : "connected in");
    }

    @Override
    public void identified(PeerId peer, String agent, List<String> protocols, List<Multiaddr> listen, Bytes envelope) {
        record = envelope;
        log.add("identified " + agent + " " + listen);
    }

    @Override
    public void gossips(PeerId peer, Version version) {
        log.add("gossips " + version);
    }

    @Override
    public void reopened(PeerId peer) {
        log.add("reopened");
    }

    @Override
    public void received(PeerId peer, Rpc rpc) {
        rpcs.add(rpc);
    }

    @Override
    public void requested(PeerId peer, String protocol, Bytes body, Reply<Bytes> answer) {
        handler.accept(body, answer);
    }

    @Override
    public void dropped(PeerId peer, DropReason reason) {
        drops.add(reason);
    }

    @Override
    public void disconnected(PeerId peer, String cause) {
        log.add("disconnected: " + cause);
    }
}
