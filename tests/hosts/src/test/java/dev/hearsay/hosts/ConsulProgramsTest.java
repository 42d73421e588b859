package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Programs that were made for Consul, against an agent at Consul's address. Their host has nothing but loopback. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ConsulProgramsTest {
    private static final String API = "http://127.0.0.1:8500/v1/";
    private static final String MODULES = "/usr/lib/nginx/modules/";

    private Path folder;
    private Path configuration;
    private Network network;
    private Host host;

    @BeforeAll
    void start(@TempDir Path temporary) throws Exception {
        folder = temporary;
        configuration = Files.writeString(folder.resolve("agent.json"), "{}");
        network = Network.create();
        host = network.host("n1");
        host.agent(
                "-bind=127.0.0.1",
                "-consul-addr=127.0.0.1:8500",
                "-consul-allow-consistent",
                "-config-file=" + configuration);
    }

    @AfterAll
    void stop() throws IOException {
        if (network != null) {
            network.close();
        }
    }

    @Test
    void consulJoinsListsAndMeasuresMembers() throws Exception {
        Installed.require("consul", "conda-forge");
        host.agent("-node=n2", "-bind=127.0.0.2", "-rpc-addr=127.0.0.2:7373", "-http-addr=127.0.0.2:7474");
        assertHas("Successfully joined", host.run("consul", "join", "127.0.0.2"));
        assertHas("n2 +127.0.0.2:7946 +alive +client +1.12.0 +2 +dc1", host.run("consul", "members"));
        await("Estimated n2 <-> n1 rtt: [0-9.]+ ms", () -> host.run("consul", "rtt", "n2"));
    }

    @Test
    void consulWatchesEachEventOnce() throws Exception {
        Installed.require("consul", "conda-forge");
        ProcessOnHost watch = host.start(List.of("consul", "watch", "-type=event", "-name=deploy", "cat"));
        watch.awaitLog("[]");
        for (String payload : List.of("v1", "v2", "v3")) {
            watch.awaitLog(host.run("consul", "event", "-name=deploy", payload)
                    .replace("Event ID:", "")
                    .strip());
        }
        assertEquals(
                3,
                Pattern.compile("\"Name\":\"deploy\"")
                        .matcher(watch.log())
                        .results()
                        .count(),
                watch.log());
    }

    @Test
    void consulReloadsTheFilesAndPrintsTheirMistakes() throws Exception {
        Installed.require("consul", "conda-forge");
        Files.writeString(configuration, "{\"service\": {\"name\": \"filed\", \"prot\": 80}}");
        assertHas(
                "line 1.*is 'port' meant",
                assertThrows(IOException.class, () -> host.run("consul", "reload"))
                        .getMessage());
        Files.writeString(configuration, "{\"service\": {\"name\": \"filed\", \"port\": 80}}");
        host.run("consul", "reload");
        assertHas("filed", host.run("consul", "catalog", "services"));
    }

    /** As APISIX does: the index goes through a number of Lua's. */
    @Test
    void nginxSendsAnIndexBackFromLuaAndHearsOfASecondInstance() throws Exception {
        Installed.require(MODULES + "ngx_http_lua_module.so", "Debian: libnginx-mod-http-lua");
        Path file = Files.writeString(folder.resolve("nginx.conf"), """
                load_module MODULES/ndk_http_module.so;
                load_module MODULES/ngx_http_lua_module.so;
                daemon off; master_process off; pid nginx.pid; error_log stderr;
                events {}
                http {
                    access_log off;
                    server {
                        listen 127.0.0.1:8081;
                        location /v1/ { proxy_pass http://127.0.0.1:8500; }
                        location / {
                            content_by_lua_block {
                                local function index(args)
                                    local answer = ngx.location.capture("/v1/catalog/services", {args = ngx.encode_args(args)})
                                    return tonumber(answer.header["X-Consul-Index"]) or ngx.exit(answer.status)
                                end
                                local function register(id)
                                    local body = '{"Name": "lua", "ID": "' .. id .. '"}'
                                    ngx.location.capture("/v1/agent/service/register", {method = ngx.HTTP_PUT, body = body})
                                end
                                register("one")
                                local first = index({})
                                local idle = index({index = first, wait = "10ms"})
                                register("two")
                                ngx.say(idle == first, " ", index({index = first, wait = "1s"}) > first)
                            }
                        }
                    }
                }
                """.replace("MODULES/", MODULES));
        try (ProcessOnHost nginx =
                host.start(List.of("nginx", "-e", "stderr", "-p", folder.toString(), "-c", file.toString()))) {
            await(nginx, "true true", () -> curl("http://127.0.0.1:8081/"));
        }
    }

    @Test
    void traefikLoadsAndFollowsItsRoutesInKeys() throws Exception {
        Installed.require("traefik", "conda-forge");
        put("kv/traefik/http/services/api/loadbalancer/servers/0/url", "http://127.0.0.1:7474");
        put("kv/traefik/http/routers/api/service", "api");
        put("kv/traefik/http/routers/api/rule", "Path(`/v1/members`)");
        try (ProcessOnHost traefik = host.start(List.of(
                "traefik",
                "--global.checkNewVersion=false",
                "--global.sendAnonymousUsage=false",
                "--entryPoints.web.address=127.0.0.1:8082",
                "--providers.providersThrottleDuration=10ms",
                "--providers.consul.endpoints=127.0.0.1:8500"))) {
            await(traefik, "n1", () -> curl("http://127.0.0.1:8082/v1/members"));
            put("kv/traefik/http/routers/api/rule", "Path(`/other`)");
            await(traefik, "404 page not found", () -> curl("http://127.0.0.1:8082/v1/members"));
        }
    }

    private void put(String path, String body) throws IOException, InterruptedException {
        host.run("curl", "-sSf", "-X", "PUT", "--data-binary", body, API + path);
    }

    private String curl(String url) throws IOException, InterruptedException {
        return host.run("curl", "-sS", "--max-time", "10", url);
    }

    private static void await(ProcessOnHost program, String pattern, Callable<String> output) throws IOException {
        try {
            await(pattern, output);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\nThe program said:\n" + program.log(), e);
        }
    }

    private static void await(String pattern, Callable<String> output) {
        AtomicReference<String> last = new AtomicReference<>("");
        try {
            Await.until(pattern, Duration.ofMinutes(1), () -> {
                last.set(output.call());
                return Pattern.compile(pattern).matcher(last.get()).find();
            });
        } catch (AssertionError late) {
            throw new AssertionError("no '" + pattern + "' in\n" + last.get(), late);
        }
    }

    private static void assertHas(String pattern, String output) {
        assertTrue(Pattern.compile(pattern).matcher(output).find(), () -> "no '" + pattern + "' in\n" + output);
    }
}
