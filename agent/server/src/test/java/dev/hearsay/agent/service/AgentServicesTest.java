package dev.hearsay.agent.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import dev.hearsay.net.Await;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent's services across restarts and reloads. */
@Timeout(120)
class AgentServicesTest {
    private static final Duration BOUND = Duration.ofSeconds(30);
    private static final Service WEB = Service.of("web", 80);
    private static final Check TTL = Check.ttl(Duration.ofHours(1));

    @TempDir
    private Path dir;

    private Path file;
    private Cluster node;
    private AgentServices services;

    @BeforeEach
    void chooseFile() {
        file = dir.resolve("services");
    }

    @AfterEach
    void stop() {
        if (node != null) {
            services.close();
            node.close();
        }
    }

    private void restart(String config) throws Exception {
        restart(config, ScriptChecks.OFF);
    }

    private void restart(String config, ScriptChecks scripts) throws Exception {
        stop();
        node = Hearsay.builder()
                .name("a")
                .bind("127.0.0.1", 0)
                .scriptChecks(true)
                .start();
        services = new AgentServices(node, file, scripts, Duration.ZERO);
        services.start(configured(config));
    }

    private ConfiguredServices configured(String yaml) throws Exception {
        Path config = Files.writeString(dir.resolve("agent.yaml"), yaml);
        return new ConfigSource(List.of(config.toString()), Map.of()).services(warning -> {});
    }

    private void reload(String config) throws Exception {
        assertEquals(List.of(), services.reload(configured(config)));
    }

    private List<String> checks() {
        return services.localChecks().stream()
                .map(check -> check.serviceId() + "/" + check.id())
                .toList();
    }

    @Test
    void savedFieldsOfAnotherTypeDoNotStopTheStart() throws Exception {
        Files.writeString(file, """
                {"format":"hearsay-services","version":1}
                {"key":"service/web","value":{"service":{"name":"web","address":[]}}}
                {"key":"report/gone","value":{"status":"passing","output":{},"at":"noon"}}
                """);
        restart("");
        assertEquals(List.of(new Registration(Service.of("web", 0), List.of())), services.registrations());
    }

    @Test
    void everyKindOfChangeSurvives() throws Exception {
        restart("service: {name: db}");
        services.register(WEB, TTL.withId("kept"), TTL.withId("removed")).join();
        services.register(Service.of("gone", 1)).join();
        services.deregister("gone").join();
        services.removeCheck("removed").join();
        services.addCheck("db", TTL.withName("added")).join();
        services.addCheck(Services.WHOLE_MEMBER, TTL.withId("disk")).join();
        services.report("kept", HealthStatus.WARNING, "slow ".repeat(200)).join();
        for (String id : List.of("db", "web", Services.WHOLE_MEMBER)) {
            services.beginMaintenance(id, id).join();
        }
        services.endMaintenance("web").join();
        List<Registration> registrations = services.registrations();
        List<CheckState> states = services.localChecks();
        restart("service: {name: db}");
        assertEquals(registrations, services.registrations());
        assertEquals(states, services.localChecks());
    }

    @Test
    void aSavedReportLastsOnlyForTheRestOfItsTimeToLive() throws Exception {
        try (SavedServices saved = new SavedServices(file, failure -> {})) {
            Instant due = Instant.now().minus(TTL.interval());
            saved.putReport("over", new SavedServices.Report(HealthStatus.PASSING, "old", due));
            saved.putReport("renewed", new SavedServices.Report(HealthStatus.PASSING, "old", due.plusMillis(700)));
            saved.putReport("soon", new SavedServices.Report(HealthStatus.PASSING, "old", due.plusMillis(800)));
            saved.commit();
        }
        restart("checks: [{id: over, ttl: 1h, status: passing}, {id: renewed, ttl: 1h}, {id: soon, ttl: 1h}]");
        assertEquals("TTL expired", services.localChecks().get(0).output());
        services.report("renewed", HealthStatus.PASSING, "new").join();
        Await.until(
                "it expires",
                BOUND,
                () -> services.localChecks().get(2).output().equals("TTL expired"));
        assertEquals("new", services.localChecks().get(1).output());
    }

    @Test
    void anUnhealthyServiceNeverPassesWhileItIsRestored() throws Exception {
        restart("");
        services.register(WEB).join();
        services.beginMaintenance("web", "upgrade").join();
        services.register(WEB.withId("down"), TTL.withInitialStatus(HealthStatus.PASSING))
                .join();
        services.report("service:down", HealthStatus.CRITICAL, "").join();
        services.registerInMaintenance(new Registration(WEB.withId("cold"), List.of()), "warming up")
                .join();
        List<Registration> before = services.registrations();
        stop();
        // A direct executor skips no change.
        node = Hearsay.builder()
                .name("a")
                .bind("127.0.0.1", 0)
                .executor(Runnable::run)
                .start();
        List<Integer> healthy = new CopyOnWriteArrayList<>();
        node.services().watch("web", instances -> healthy.add(instances.size()));
        services = new AgentServices(node, file, ScriptChecks.OFF);
        services.start(ConfiguredServices.NONE);
        assertEquals(List.of(0), healthy);
        assertEquals(before, services.registrations());
    }

    @Test
    void aWatcherOnADirectExecutorMayChangeServicesAndThrow() throws Exception {
        node = Hearsay.builder()
                .name("a")
                .bind("127.0.0.1", 0)
                .executor(Runnable::run)
                .start();
        services = new AgentServices(node, file, ScriptChecks.OFF);
        services.watch("web", instances -> {
            if (!instances.isEmpty()) {
                var _ = node.services().register(Service.of("db", 1));
                throw new IllegalStateException("a fault of the watcher");
            }
        });
        services.register(WEB).join();
        Await.until("both are listed", BOUND, () -> services.names().equals(List.of("db", "web")));
        assertTrue(services.deregister("web").join());
    }

    @Test
    void aServiceThatIsRegisteredAnewHasNoOldStatus() throws Exception {
        restart("");
        services.register(WEB, TTL).join();
        services.report("service:web", HealthStatus.PASSING, "").join();
        services.beginMaintenance("web", "").join();
        services.deregister("web").join();
        services.register(WEB, TTL).join();
        restart("");
        assertEquals(List.of("web/service:web"), checks());
        assertEquals(List.of(), services.instances("web"));
    }

    @Test
    void aServiceThatWasCriticalForTooLongLeavesTheFile() throws Exception {
        restart("");
        services.register(WEB, TTL.withDeregisterAfter(Duration.ofMillis(1))).join();
        Await.until("it is deleted", BOUND, () -> Files.readString(file).contains("\"service/web\",\"value\":null"));
    }

    @Test
    void aReloadFollowsTheFilesAndLeavesClientsAlone() throws Exception {
        restart("""
                services: [{name: db, port: 1}, {name: old}, {name: queue, check: {id: moves, ttl: 1h}}]
                check: {id: disk, ttl: 1h}""");
        services.register(WEB).join();
        services.addCheck("db", TTL.withId("added")).join();
        services.addCheck(Services.WHOLE_MEMBER, TTL.withId("own")).join();
        services.report("added", HealthStatus.PASSING, "").join();
        reload("services: [{name: db, port: 2}, {name: new, check: {id: moves, ttl: 1h}}, {name: queue}]");
        assertEquals(List.of("db", "new", "queue", "web"), services.names());
        assertEquals(2, services.allInstances("db").get(0).port());
        assertEquals(List.of("/own", "db/added", "new/moves"), checks());
        assertEquals(HealthStatus.PASSING, services.localChecks().get(1).status());
        restart("");
        assertEquals(List.of("web"), services.names());
    }

    @Test
    void aFileWinsOverAClientWithTheSameId() throws Exception {
        restart("");
        services.register(WEB, TTL).join();
        reload("service: {name: web, port: 81}");
        assertEquals(List.of(new Registration(Service.of("web", 81), List.of())), services.registrations());
        restart("");
        assertEquals(List.of(), services.names());
    }

    @Test
    void clientsRunScriptsOnlyWhileThatIsAllowed() throws Exception {
        Check script = Check.script("true").withId("remote");
        restart("", ScriptChecks.ALL);
        services.register(WEB, script).join();
        services.addCheck(Services.WHOLE_MEMBER, script.withId("member")).join();
        restart("check: {id: local, args: ['true'], interval: 1h}", ScriptChecks.LOCAL);
        for (CompletableFuture<Void> refused : List.of(services.register(WEB, script), services.addCheck("", script))) {
            assertInstanceOf(
                    IllegalArgumentException.class,
                    assertThrows(CompletionException.class, refused::join).getCause());
        }
        assertEquals(List.of("/local"), checks());
        assertEquals(List.of(), services.names());
        restart("", ScriptChecks.ALL);
        assertEquals(List.of("/member", "web/remote"), checks());
    }

    @Test
    void aFailedStartLosesNothing() throws Exception {
        restart("");
        services.register(WEB).join();
        assertThrows(HearsayException.class, () -> restart("check: {id: c, args: ['true'], interval: 1h}"));
        restart("");
        assertEquals(List.of("web"), services.names());
    }

    @Test
    void aChangeThatCannotBeSavedIsReportedAndSavedLater() throws Exception {
        file = dir.resolve("missing/services");
        restart("");
        CompletionException e = assertThrows(CompletionException.class, services.register(WEB)::join);
        assertTrue(e.getMessage().endsWith("its folder does not exist"), e.getMessage());
        Files.createDirectory(file.getParent());
        services.register(Service.of("db", 1)).join();
        restart("");
        assertEquals(List.of("db", "web"), services.names());
    }

    @Test
    void aChangeDuringShutdownIsUnavailable() throws Exception {
        restart("");
        services.close();
        assertInstanceOf(
                ServicesUnavailable.class,
                assertThrows(CompletionException.class, services.register(WEB)::join)
                        .getCause());
    }

    /** An agent wrote the fixture before it was killed. It never changes. */
    @Test
    void aFileOfVersionOneOpens() throws Exception {
        try (InputStream fixture = getClass().getResourceAsStream("/stored/version-1.services")) {
            Files.copy(fixture, file);
        }
        restart("");
        Service web =
                WEB.withId("web-1").withTags("v1").withMeta(Map.of("zone", "a")).withWeights(3, 1);
        assertEquals(
                List.of(new Registration(web, List.of(Check.ttl(Duration.ofSeconds(1))))), services.registrations());
        assertEquals(List.of("/backup", "web-1/service:web-1", "web-1/_service_maintenance:web-1"), checks());
        assertFalse(services.localChecks().get(1).output().equals("no report yet"));
        assertEquals("upgrade", services.localChecks().get(2).notes());
    }
}
