package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Requests and topics through a running agent, over its {@link RpcClient}. {@code RpcMessages} has the fields. */
public final class MessageClient {
    private final RpcClient agent;

    MessageClient(RpcClient agent) {
        this.agent = agent;
    }

    /** Returns a member's reply. A timeout of zero means the agent's default. */
    public byte[] request(String member, String name, byte[] payload, Duration timeout)
            throws IOException, RpcException {
        return agent.call(
                        RpcCommand.REQUEST,
                        map("Member", member, "Name", name, "Payload", payload, "Timeout", timeout.toNanos()))
                .bytes("Payload");
    }

    /** Returns when another member has the message, or no other subscribes. */
    public void publish(String topic, byte[] payload) throws IOException, RpcException {
        agent.call(RpcCommand.TOPIC_PUBLISH, map("Name", topic, "Payload", payload));
    }

    /** Returns the names of the subscribing members. */
    public List<String> subscribers(String topic) throws IOException, RpcException {
        return agent.call(RpcCommand.TOPIC_SUBSCRIBERS, map("Name", topic)).texts("Members");
    }

    /** Subscribes. Read messages and gaps with {@link RpcClient#next}. */
    public void follow(String topic, int last) throws IOException, RpcException {
        agent.call(RpcCommand.TOPIC_FOLLOW, map("Last", last, "Name", topic));
    }
}
