package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;

/** Leases and claims through a running agent, over its {@link RpcClient}. {@code RpcLock} has the rules. */
public record LeaseClient(RpcClient agent) {
    /** What has become of a request. */
    public enum State {
        WAITING,
        TAKEN,
        HELD,
        LOST
    }

    /**
     * The answer to a poll.
     *
     * @param remaining how long the name stays held, counted from before the poll was sent
     */
    public record Poll(State state, long token, Duration remaining) {}

    /** Asks for a name. Follow it with {@link #poll}, at least every five seconds. */
    public void acquire(String name, boolean claim, boolean once) throws IOException, RpcException {
        acquire(name, claim, once, 0, 0);
    }

    /** Asks for a name with a term and a cooldown. Zero stands for the default term, and for no cooldown. */
    public void acquire(String name, boolean claim, boolean once, long termNanos, long atLeastNanos)
            throws IOException, RpcException {
        agent.call(
                RpcCommand.LOCK_ACQUIRE,
                map("AtLeast", atLeastNanos, "Claim", claim, "Name", name, "Term", termNanos, "Try", once));
    }

    /** Returns within a quarter of a second, unless the agent hangs. */
    public Poll poll() throws IOException, RpcException {
        RpcMap body = agent.call(RpcCommand.LOCK_POLL, map());
        return new Poll(
                State.valueOf(body.text("State").toUpperCase(Locale.ROOT)),
                body.number("Token"),
                Duration.ofNanos(body.number("Remaining")));
    }

    /** Has the agent release the name, without waiting for an answer. Another thread may be in {@link #poll}. */
    public void release() throws IOException {
        agent.send(RpcCommand.LOCK_RELEASE, map());
    }

    /** Returns why the voters cannot grant the name, or an empty text. */
    public String problem() throws IOException, RpcException {
        return agent.call(RpcCommand.LOCK_PROBLEM, map()).text("Problem");
    }

    /** Returns the JSON of {@code GET /v1/leases}. */
    public byte[] list() throws IOException, RpcException {
        return agent.call(RpcCommand.LEASES, map()).bytes("JSON");
    }
}
