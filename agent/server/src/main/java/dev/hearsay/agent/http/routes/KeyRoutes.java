package dev.hearsay.agent.http.routes;

import static io.netty.handler.codec.http.HttpMethod.GET;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.agent.http.server.Call;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.KeyResult;
import dev.hearsay.wire.KeyFingerprint;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Shows which encryption keys the members have, to follow a rotation. It shows only fingerprints, because a key gives
 * full access to the cluster, which a web page should not get.
 */
record KeyRoutes(Cluster cluster) {
    /** Keys of the cluster. */
    record KeyList(
            @Field("Live members that were asked") int members,
            @Field("How many of them answered in time") int answered,
            @Field("How many of these could not say") int errors,
            @Field("What members said, by name") Map<String, String> messages,
            @Field("The keys, those of most members first") List<KeyBody> keys) {}

    /** A key. */
    record KeyBody(
            @Field("The first 16 digits of the SHA-256 of the key's Base64")
            String fingerprint,

            @Field("How many members have it") int members,
            @Field("How many members encrypt with it") int primary) {}

    List<Route> routes() {
        return List.of(Route.of(GET, "/v1/keys", "Which encryption keys the members have, by fingerprint", this::list)
                .answers(200, KeyList.class));
    }

    private void list(Call call) throws IOException, Problem {
        if (cluster.wire().keyring() == null) {
            throw new Problem(409, "not_encrypted", "this agent has no keyring: nothing is encrypted");
        }
        KeyResult result = call.await(cluster.keys().list());
        Set<String> all = new TreeSet<>(result.keys().keySet());
        all.addAll(result.primaryKeys().keySet());
        List<KeyBody> keys = all.stream()
                .map(key -> new KeyBody(
                        KeyFingerprint.of(key),
                        result.keys().getOrDefault(key, 0),
                        result.primaryKeys().getOrDefault(key, 0)))
                .sorted((a, b) -> b.members() - a.members())
                .toList();
        call.reply(200, new KeyList(result.members(), result.answered(), result.errors(), result.messages(), keys));
    }
}
