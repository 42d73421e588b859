package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.http.json.ModelsBody;
import dev.hearsay.agent.remote.ModelRoom;
import dev.hearsay.api.Cluster;
import dev.hearsay.learning.Models;
import dev.hearsay.learning.SharedModel;
import dev.hearsay.learning.Tensors;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * The RPC commands about models.
 *
 * <ul>
 *   <li>{@code models-list} takes a {@code Name}, empty for all. It answers {@code Json}, the body of {@code GET /v1/models}.
 *   <li>{@code models-fetch} takes {@code Name} and {@code Member}, empty for the agent's own. It answers {@code Data} and {@code More}
 *       for each part of the file, and then {@code Bytes}.
 * </ul>
 */
record RpcModels(Cluster cluster) {
    Map<String, @Nullable Object> list(RpcMap body) throws RpcException {
        String name = body.text("Name");
        Models models = RpcActions.checked(() -> Models.of(cluster));
        return map("Json", Json.bytes(ModelsBody.of(models, name.isEmpty() ? null : name, false)));
    }

    void fetch(RpcMap body, RpcState.Parts replies) throws RpcException, IOException {
        Tensors tensors = fetch(body.text("Name"), body.text("Member"));
        tensors.writeTo(replies.download());
        replies.send(map("Bytes", tensors.size(), "More", false));
    }

    private Tensors fetch(String name, String memberOrEmpty) throws RpcException {
        String member = memberOrEmpty.isEmpty() ? cluster.self().name() : memberOrEmpty;
        try {
            SharedModel model = Models.of(cluster).model(name);
            // Refuses a model that is too large for this agent.
            new ModelRoom(Runtime.getRuntime().maxMemory())
                    .reserveToFetch(model, member)
                    .release();
            // No time limit: each piece has its own.
            return model.fetch(member).join();
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new RpcException(String.valueOf(e.getMessage()));
        } catch (CompletionException e) {
            throw new RpcException(RpcActions.reason(e));
        }
    }
}
