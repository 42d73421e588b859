package dev.hearsay.sim;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.core.StreamMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A host that ignores the protocol. It can send any packet from any address and make any stream request. Cuts and loss
 * do not affect it. Use a {@link Simulation.Listener} to see what others send.
 */
public final class Adversary {
    private final Engine engine;
    private final List<StreamMessage> replies = new ArrayList<>();
    private long sequence;

    Adversary(Engine engine) {
        this.engine = engine;
    }

    /**
     * Sends a packet.
     *
     * @param source where it says it comes from
     * @param delay until it arrives
     */
    public void send(Address source, SimNode to, Message message, Duration delay) {
        engine.carrier().inject(source, to, sequence++, message, delay.toNanos());
    }

    /** Sends a stream request, which arrives at once. Does nothing if the target is down. */
    public void ask(SimNode to, StreamMessage request) {
        engine.add(new Question(to, engine.carry(to, to, request)));
    }

    /** Returns the replies to its stream requests. */
    public List<StreamMessage> replies() {
        return List.copyOf(replies);
    }

    private final class Question extends Input {
        private final StreamMessage request;

        Question(SimNode to, StreamMessage request) {
            super(
                    engine.now(),
                    to,
                    engine.nodes().size(),
                    Adversary.this.sequence++,
                    engine.look(request).kind(),
                    engine.look(request).hash());
            this.request = request;
        }

        @Override
        public void arrive() {
            engine.input(this);
        }

        @Override
        boolean stale() {
            return node.process() == null;
        }

        @Override
        void deliver(SimProcess to, long localNow) {
            to.core()
                    .onStreamRequest(
                            to.accept(reply -> replies.add(engine.carry(node, node, reply))), request, localNow, to);
        }

        @Override
        Object content() {
            return request;
        }
    }
}
