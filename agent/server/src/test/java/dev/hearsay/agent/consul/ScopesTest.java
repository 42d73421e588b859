package dev.hearsay.agent.consul;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.access.AccessFile;
import dev.hearsay.agent.access.HttpSecurity;
import dev.hearsay.agent.access.RouteScopes;
import dev.hearsay.agent.access.Scope;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.http.Site;
import dev.hearsay.agent.http.routes.ExtraRoutes;
import dev.hearsay.agent.http.server.Route;
import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.net.Await;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Named tokens on both HTTP interfaces. A token's value is its name with a suffix. */
public class ScopesTest {
    private static final String SUFFIX = "-0123456789abcdef";
    private Path file;
    private HttpSecurity security;

    @BeforeEach
    void writeTokens(@TempDir Path folder) throws IOException {
        file = writeAccessFile(folder);
        security = new HttpSecurity(file, null, false);
    }

    private static Path writeAccessFile(Path folder) throws IOException {
        return Files.writeString(
                folder.resolve("access"), """
                # Saved by Notepad

                read    READ    read$
                service service service$ # all of them
                admin   admin   admin$
                web     service services=web keys=web/ web$
                spring  read    keys=c/web/,c/web/x prefix=c/web,prod/ spring$
                """.replace("$", SUFFIX).replace("\n", "\r\n"), StandardCharsets.UTF_16);
    }

    /** The manual's rule, apart from the table that implements it. */
    private static Scope expected(String method, String path) {
        if (method.equals("GET")) {
            return path.endsWith("/backup") ? Scope.ADMIN : Scope.READ;
        }
        return path.matches("/v1/agent/(service|check).*") ? Scope.SERVICE : Scope.ADMIN;
    }

    private static int own(Site site, String token, String method, String path) throws Exception {
        return site.send(site.request(path)
                        .header("Authorization", "Bearer " + token + SUFFIX)
                        .method(method, HttpRequest.BodyPublishers.noBody()))
                .status();
    }

    private static int consul(ConsulSite site, String token, String method, String path, String body)
            throws IOException {
        return site.call(method, path, body.replace('\'', '"'), "X-Consul-Token: " + token + SUFFIX)
                .status();
    }

    @Test
    void eachOwnRouteDeclaresItsScopeAndRefusesLesserTokens(@TempDir Path folder) throws Exception {
        checkScopes(context -> List.of(), folder);
    }

    /** Tries each token on each route of a server that also has these. */
    public static void checkScopes(ExtraRoutes extra, Path folder) throws Exception {
        try (Site site = new Site()) {
            site.host.extraRoutes = extra;
            site.host.security = new HttpSecurity(writeAccessFile(folder), null, false);
            for (Route route : Site.routes(site.server)) {
                String method = route.method().name();
                Scope needed = expected(method, route.path());
                assertEquals(
                        needed,
                        RouteScopes.OWN.find(method, route.path()),
                        "RouteScopes: " + method + " " + route.path());
                // The parameter ends an admitted request before it acts.
                String path = route.path().replaceAll("[{}]", "") + "?unknown";
                assertEquals(route.isOpen() ? 400 : 401, own(site, "nobody", method, path), path);
                for (Scope scope : Scope.values()) {
                    assertEquals(
                            scope.compareTo(needed) < 0 ? 403 : 400,
                            own(site, scope.text(), method, path),
                            scope + " " + path);
                }
                if (path.matches("/v1/(state|tasks|board|models).*")) {
                    assertEquals(403, own(site, "web", method, path), path);
                }
            }
            assertEquals(403, own(site, "web", "GET", "/v1/stream?kind=state"));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"state_full", "state_nearly_full", "entries_returned", "entries_set_aside", "values_unreadable"})
    void healthNamesNoCollectionToATokenWithKeys(String kind) throws Exception {
        try (Site site = new Site()) {
            site.host.security = security;
            site.cluster.conditions.add(new Condition(kind, "map 'salaries'", "raise the limit"));
            site.cluster.conditions.add(new Condition("cut_off", "it is alone", "check the network"));
            for (String token : List.of("read", "web", "spring")) {
                String body = site.send(site.request("/v1/health").header("Authorization", "Bearer " + token + SUFFIX))
                        .response()
                        .body();
                assertEquals(token.equals("read"), body.contains("salaries"), body);
                assertTrue(
                        body.contains(kind) && body.contains("raise the limit") && body.contains("it is alone"), body);
            }
        }
    }

    @Test
    void eachConsulRouteDeclaresItsScopeAndRefusesLesserTokens() throws Exception {
        try (ConsulSite site = new ConsulSite("a", false, security)) {
            for (String route : site.server.routes.list()) {
                String[] parts = route.split(" /v1/", 2);
                Scope needed = expected(parts[0], "/v1/" + parts[1]);
                assertEquals(needed, RouteScopes.CONSUL.find(parts[0], "/v1/" + parts[1]), "RouteScopes: " + route);
                assertEquals(403, site.call(parts[0], parts[1], "").status(), route);
                for (Scope scope : Scope.values()) {
                    assertEquals(
                            scope.compareTo(needed) < 0,
                            consul(site, scope.text(), parts[0], parts[1], "") == 403,
                            scope + " " + route);
                }
            }
        }
    }

    @Test
    void aLimitedTokenReachesOnlyItsServicesAndKeys() throws Exception {
        try (ConsulSite site = new ConsulSite("a", false, security)) {
            assertEquals(
                    200,
                    consul(site, "service", "PUT", "agent/service/register", "{'Name':'db','Check':{'TTL':'1m'}}"));
            assertEquals(
                    200, consul(site, "web", "PUT", "agent/service/register", "{'Name':'web','Check':{'TTL':'1m'}}"));
            assertEquals(200, consul(site, "web", "PUT", "agent/check/pass/service:web", ""));
            for (String change : List.of(
                    "service/register {'Name':'other'}",
                    "service/register {'Name':'web','ID':'db'}",
                    "service/register {'Name':'web','Check':{'CheckID':'service:db','TTL':'1m'}}",
                    "service/register {'Name':'web','Check':{'Args':['true'],'Interval':'1m'}}",
                    "check/register {'Name':'node','TTL':'1m'}",
                    "check/register {'Name':'x','ServiceID':'db','TTL':'1m'}",
                    "service/deregister/db ",
                    "service/maintenance/db?enable=true ",
                    "check/fail/service:db ",
                    "check/deregister/service:db ")) {
                String[] parts = change.split(" ", 2);
                assertEquals(403, consul(site, "web", "PUT", "agent/" + parts[0], parts[1]), change);
            }
            assertEquals(404, consul(site, "web", "GET", "kv/web/?recurse", ""));
            for (String path : List.of("kv/db/password", "/kv/db")) {
                assertEquals(403, consul(site, "web", "GET", path, ""), path);
            }
        }
    }

    @Test
    void listingsAreFilteredByTheTokenEvenIfCachedOrHeld() throws Exception {
        try (ConsulSite site = new ConsulSite("a", false, security)) {
            for (String key : List.of("c/web/x", "c/web,prod/y", "c/webshop/secret", "prod/secret")) {
                consul(site, "admin", "PUT", "kv/" + key, "v");
            }
            for (int i = 0; i < 3; i++) {
                assertTrue(site.get("kv/?keys&token=read" + SUFFIX).body().contains("secret"));
                assertEquals(
                        "[\"c/web,prod/y\",\"c/web/x\"]",
                        site.get("kv/?keys&token=spring" + SUFFIX).body());
            }
            assertEquals(
                    "[\"c/\"]",
                    site.get("kv/?keys&separator=/&token=spring" + SUFFIX).body());
            assertEquals(404, consul(site, "spring", "GET", "kv/c/web,default/?recurse", ""));
            assertEquals(404, consul(site, "spring", "GET", "kv/prod?recurse", ""));
            try (Socket held = site.hold("kv/c/?keys&token=spring" + SUFFIX)) {
                consul(site, "admin", "PUT", "kv/c/secret", "v");
                consul(site, "admin", "GET", "kv/c/?keys", "");
                consul(site, "admin", "PUT", "kv/c/web/z", "v");
                assertEquals(
                        "[\"c/web,prod/y\",\"c/web/x\",\"c/web/z\"]",
                        ConsulSite.Answer.read(held).body());
            }
        }
    }

    @Test
    void aPathWithExtraSlashesFindsOnlyTheKeyThatTheTokenMayRead() throws Exception {
        Files.writeString(file, "admin admin admin$\na read keys=web/ a$\nb read keys=/web/ b$".replace("$", SUFFIX));
        try (ConsulSite site = new ConsulSite("a", false, new HttpSecurity(file, null, false))) {
            consul(site, "admin", "PUT", "kv/web/x", "plain");
            assertEquals("plain", site.get("kv//web/x?raw&token=a" + SUFFIX).body());
            assertEquals(404, consul(site, "b", "GET", "kv//web/x?raw", ""));
            site.cluster.state().map("kv", Codec.TEXT).put("/web/x", "slash").join();
            for (int i = 0; i < 3; i++) {
                assertEquals("slash", site.get("kv//web/x?raw&token=b" + SUFFIX).body());
                assertEquals("plain", site.get("kv//web/x?raw&token=a" + SUFFIX).body());
            }
            assertEquals(403, consul(site, "a", "GET", "kv//db", ""));
        }
    }

    @Test
    void commaInKeysSeparatesPrefixesAndAProfileShapeIsWarnedOf() throws IOException {
        assertEquals(List.of(), AccessFile.read(file).warnings());
        AccessFile read = AccessFile.read(Files.writeString(file, "a read keys=config/web,prod/ " + SUFFIX));
        assertTrue(read.tokens().get(0).describe().endsWith("'config/web' or 'prod/'"));
        assertTrue(read.warnings().get(0).startsWith(file + ", line 1: each comma"));
    }

    @Test
    void onlyAnAdminSeesTheCommandsOfHandlers() throws Exception {
        try (Site site = new Site()) {
            site.host.security = security;
            site.host.flags.put(Setting.EVENT_HANDLER, List.of("user=notify --password x"));
            for (Scope scope : Scope.values()) {
                assertEquals(
                        scope == Scope.ADMIN ? "user=notify --password x" : "user=(hidden)",
                        site.send(site.request("/v1/agent").header("Authorization", "Bearer " + scope.text() + SUFFIX))
                                .json()
                                .at("/config/event_handlers/0")
                                .asString());
            }
        }
    }

    @Test
    void aRevokedTokenLosesItsHeldQueryAndAMissingFileAdmitsNobody() throws Exception {
        try (ConsulSite site = new ConsulSite("a", false, security);
                Socket held = site.hold("kv/a?token=read" + SUFFIX)) {
            assertEquals(404, consul(site, "read", "GET", "kv/a", ""));
            Files.delete(file);
            ConditionList conditions = new ConditionList("a", System::nanoTime);
            AutoCloseable watch = security.watch(conditions);
            try (watch) {
                assertEquals(-1, held.getInputStream().read());
            }
            Await.until("it is reported", () -> conditions.has(ConditionKind.TOKENS_UNUSABLE));
            assertEquals(403, consul(site, "admin", "GET", "kv/a", ""));
            assertEquals(403, site.get("kv/a").status());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "$",
                "a $ read",
                "a root $",
                "a read $ keys=a",
                "a read key=a $",
                "a admin keys=a $",
                "a read services=a $",
                "a read keys=* $",
                "a read short"
            })
    void aWrongLineGrantsNothingAndIsNotQuoted(String line) throws IOException {
        AccessFile read = AccessFile.read(Files.writeString(file, ("b read b$\n" + line).replace("$", SUFFIX)));
        assertNull(read.find(SUFFIX));
        assertNotNull(read.find("b" + SUFFIX));
        assertTrue(read.mistakes().get(0).startsWith(file + ", line 2: "));
        assertFalse(read.mistakes().get(0).contains(SUFFIX));
    }
}
