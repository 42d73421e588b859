package dev.hearsay.agent.http.routes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.http.FakeHost;
import dev.hearsay.agent.http.HttpServer;
import dev.hearsay.agent.http.Site;
import dev.hearsay.agent.http.server.HttpLimits;
import dev.hearsay.agent.remote.ModelRoom;
import dev.hearsay.api.Cluster;
import dev.hearsay.learning.Models;
import dev.hearsay.learning.Tensors;
import dev.hearsay.net.Await;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

class ModelRoutesTest {
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final String AVERAGE = "/v1/models/m/average?samples=10";

    @AutoClose
    private final Cluster cluster = start("one");

    @AutoClose
    private HttpServer server = Site.start(cluster, new FakeHost(cluster), HttpLimits.DEFAULTS);

    ModelRoutesTest() throws IOException {}

    private static Cluster start(String name) {
        return Hearsay.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .drain(Duration.ZERO)
                .start();
    }

    /** Above the limit of other bodies. */
    private static Tensors constant(float value) {
        float[] values = new float[400_000];
        Arrays.fill(values, value);
        return Tensors.builder().put("w", values, values.length).build();
    }

    private static byte[] header(String json) {
        byte[] text = json.replace('\'', '"').getBytes(UTF_8);
        return ByteBuffer.allocate(8 + text.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(text.length)
                .put(text)
                .array();
    }

    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws Exception {
        return CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    }

    private HttpResponse<byte[]> post(String path, byte[] body) throws Exception {
        return send(Site.request(server, path).POST(BodyPublishers.ofByteArray(body)));
    }

    private HttpResponse<byte[]> get(String path) throws Exception {
        return send(Site.request(server, path));
    }

    private static void assertRefused(int status, String part, HttpResponse<byte[]> answer) throws IOException {
        String message = Site.JSON.readTree(answer.body()).at("/error/message").asString();
        assertTrue(answer.statusCode() == status && message.contains(part), answer.statusCode() + " " + message);
    }

    @Test
    void aModelIsAveragedFetchedScoredListedAndWithdrawn() throws Exception {
        try (Cluster peer = start("zwei, ü")) {
            peer.join("127.0.0.1:" + cluster.self().address().getPort()).join().orThrow();
            Models.of(peer).model("m").average(constant(3), 10).join();
            Await.until("the offer is known", () -> Models.of(cluster).names().equals(List.of("m")));

            byte[] chunked = constant(1).toBytes();
            HttpResponse<byte[]> merged = send(Site.request(server, AVERAGE + "&wire=bf16")
                    .POST(BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(chunked))));
            assertEquals(constant(2), Tensors.read(merged.body()));
            assertEquals(List.of("zwei%2C%20%C3%BC"), merged.headers().allValues("Hearsay-Peers"));
            assertEquals(List.of("10"), merged.headers().allValues("Hearsay-Age"));
            assertEquals(constant(1), Tensors.read(get("/v1/models/m").body()));
            assertEquals(
                    constant(3),
                    Tensors.read(get("/v1/models/m?member=zwei%2C%20%C3%BC").body()));

            JsonNode document = Site.JSON.readTree(get("/v1/openapi.json").body());
            OpenApiTest.Session session = new OpenApiTest.Session(server, document);
            session.ask(200, "POST", "/v1/models/m/scores", "{\"metric\":\"loss\",\"value\":2}");
            JsonNode model =
                    session.ask(200, "GET", "/v1/models?history=true", "").at("/models/0");
            assertEquals(2, model.get("offers").size());
            assertEquals(
                    "[{'judge':'one','live':true,'member':'one','metric':'loss','value':2.0,'history':[{'age':10,'value':2.0}]}]",
                    model.get("scores").toString().replace('"', '\''));
            session.ask(400, "POST", "/v1/models/m/scores", "{\"metric\":\"loss\"}");
            session.ask(404, "POST", "/v1/models/m/scores", "{\"member\":\"x\",\"metric\":\"loss\",\"value\":2}");
            session.ask(200, "DELETE", "/v1/models/m", "");
            assertRefused(404, "member 'one' offers no model 'm'", get("/v1/models/m"));

            HttpResponse<byte[]> other = post(
                    AVERAGE, Tensors.builder().put("w", new float[2], 2).build().toBytes());
            assertEquals(
                    List.of("zwei%2C%20%C3%BC: tensor 'w' is F32 [400000], not F32 [2]"),
                    other.headers().allValues("Hearsay-Skipped"));
        }
    }

    @Test
    void aRefusedBodyNamesTensorAndCauseAndChangesNothing() throws Exception {
        byte[] good = constant(1).toBytes();
        assertEquals(200, post(AVERAGE, good).statusCode());
        byte[] shorter = Tensors.builder().put("w", new float[2], 2).build().toBytes();
        byte[] overlapping = header("{'a':{'dtype':'U8','shape':[2],'data_offsets':[0,2]},"
                + "'b':{'dtype':'U8','shape':[2],'data_offsets':[1,3]}}");
        byte[] huge = header("{'big':{'dtype':'U8','shape':[300000000],'data_offsets':[0,300000000]}}");

        assertRefused(400, "tensor 'w' is F32 [2], not F32 [400000]", post(AVERAGE, shorter));
        assertRefused(
                400,
                "tensor 'w' contains NaN",
                post(AVERAGE, constant(Float.NaN).toBytes()));
        assertRefused(400, "tensor 'w' is cut", post(AVERAGE, Arrays.copyOf(good, good.length - 1)));
        assertRefused(400, "tensor 'b' overlaps tensor 'a'", post(AVERAGE, overlapping));
        assertRefused(413, "tensor 'big' ends beyond the limit", post(AVERAGE, huge));
        assertRefused(400, "it has only 0 bytes", post(AVERAGE, new byte[0]));
        assertRefused(400, "samples: must be", post("/v1/models/m/average?samples=-1", shorter));
        assertRefused(400, "wire: must be bf16 or exact", post(AVERAGE + "&wire=f8", shorter));
        assertRefused(400, "trust: must be none, samples or all", post(AVERAGE + "&trust=some", shorter));
        assertRefused(400, "wait: must be a time", post("/v1/models/m/finish?wait=60", shorter));
        assertRefused(400, "model is 'a|b'", get("/v1/models/a%7Cb"));

        assertEquals(constant(1), Tensors.read(get("/v1/models/m").body()));
        assertEquals(
                10,
                Site.JSON
                        .readTree(get("/v1/models").body())
                        .at("/models/0/offers/0/age")
                        .asInt());
    }

    @Test
    void allModelsShareAFifthOfTheHeap() {
        ModelRoom room = new ModelRoom(5000);
        room.onOffered("a", 700, false);
        assertEquals(List.of(1000, 300), List.of(room.limitFor("a", false), room.limitFor("b", false)));
        room.retain(model -> false);
        assertEquals(1000, room.limitFor("b", false));
        room.reserve(1000).release();
        room.reserve(1000).release();
        assertThrows(IllegalStateException.class, () -> room.reserve(1001));
        room.onOffered("a", 500, true);
        assertEquals(List.of(714, 300), List.of(room.limitFor("a", true), room.limitFor("b", false)));
    }

    private void restartServer(Setting setting, Object value) throws IOException {
        FakeHost host = new FakeHost(cluster);
        host.flags.put(setting, List.of(value.toString()));
        server.close();
        server = Site.start(cluster, host, HttpLimits.DEFAULTS);
    }

    @Test
    void startReturnsTheBodyAtFirstAndTheLastPostLater() throws Exception {
        String start = "/v1/models/m/start?smooth=true";
        byte[] fresh = constant(0).toBytes();
        assertRefused(409, "the start needs 2 members, but has 1", post(start + "&min=2&wait=0s", fresh));
        HttpResponse<byte[]> first = post(start, fresh);
        assertArrayEquals(fresh, first.body());
        assertEquals(List.of("0"), first.headers().allValues("Hearsay-Calls"));
        assertEquals(List.of(), first.headers().allValues("Hearsay-Source"));

        post(AVERAGE, constant(1).toBytes());
        HttpResponse<byte[]> resumed = post(start, fresh);
        assertEquals(constant(1), Tensors.read(resumed.body()));
        assertEquals(List.of("1"), resumed.headers().allValues("Hearsay-Calls"));
        assertEquals(List.of("one"), resumed.headers().allValues("Hearsay-Source"));

        post("/v1/models/m/finish", fresh);
        assertRefused(409, "Give a new run a new name", post(start, fresh));
    }

    @Test
    void theClosingCallNamesItsMembersAndKeepsTheModel(@TempDir Path folder) throws Exception {
        restartServer(Setting.DATA_DIR, folder);
        byte[] model = constant(1).toBytes();
        assertRefused(404, "no final model 'm'", get("/v1/models/m/final"));
        assertRefused(409, "needs 2 members, but has 1", post("/v1/models/m/finish?min=2&wait=0s", model));
        Path obstacle = Files.createFile(folder.resolve("models"));
        assertRefused(507, "The final model is in memory", post("/v1/models/m/finish", model));
        Files.delete(obstacle);
        assertEquals(
                List.of("one"), post("/v1/models/m/finish", model).headers().allValues("Hearsay-Members"));
        assertRefused(409, "Give a new run a new name", post(AVERAGE, model));
        assertEquals(200, send(Site.request(server, "/v1/models/m").DELETE()).statusCode());
        assertEquals(constant(1), Tensors.read(get("/v1/models/m/final").body()));
    }

    @Test
    void aFinalModelThatRelease04StoredIsServed() throws Exception {
        restartServer(Setting.DATA_DIR, Path.of("src/test/resources/final-models-0.4"));
        assertArrayEquals(
                new float[] {1, -2},
                Tensors.read(get("/v1/models/Run%201.5/final").body()).floats("w"));
    }

    @Test
    void aSettingLimitsTheLengthOfAModel() throws Exception {
        restartServer(Setting.MODEL_MAX_BYTES, 1000);
        assertRefused(413, "raise model_max_bytes", post(AVERAGE, constant(1).toBytes()));
    }

    @Test
    void aTrainerThatMergesNobodyIsWarned() throws Exception {
        byte[] model = constant(1).toBytes();
        post(AVERAGE, model);
        assertEquals(List.of(), post(AVERAGE, model).headers().allValues("Hearsay-Warning"));
        assertEquals(
                List.of("model 'm' has merged nobody for 3 calls or more: this member is alone in its cluster"),
                post(AVERAGE, model).headers().allValues("Hearsay-Warning"));
    }
}
