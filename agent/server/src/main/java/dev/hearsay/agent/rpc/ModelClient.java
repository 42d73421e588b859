package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import java.io.IOException;
import java.io.OutputStream;

/** Asks a running agent about models, over its {@link RpcClient}. {@code RpcModels} has the fields. */
public record ModelClient(RpcClient agent) {
    /** Returns the JSON of {@code GET /v1/models}, for one model or, with an empty name, for all. */
    public byte[] list(String name) throws IOException, RpcException {
        return agent.call(RpcCommand.MODELS_LIST, map("Name", name)).bytes("Json");
    }

    /** Writes a member's model to the stream, and returns its length. An empty member stands for the agent's own. */
    public long fetch(String name, String member, OutputStream to) throws IOException, RpcException {
        return agent.download(RpcCommand.MODELS_FETCH, map("Name", name, "Member", member), to)
                .number("Bytes");
    }
}
