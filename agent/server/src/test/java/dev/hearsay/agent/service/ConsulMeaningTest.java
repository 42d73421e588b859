package dev.hearsay.agent.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an agent makes of definitions that were written for Consul, or saved by an earlier release. */
class ConsulMeaningTest {
    private static final Service WEB = Service.of("web", 80);
    private static final Check TTL = Check.ttl(Duration.ofHours(1));

    private final Cluster node =
            Hearsay.builder().name("a").bind("127.0.0.1", 0).start();
    private Path file;
    private AgentServices services;

    @BeforeEach
    void start(@TempDir Path folder) {
        file = folder.resolve("services");
        services = new AgentServices(node, file, ScriptChecks.OFF);
    }

    @AfterEach
    void stop() {
        services.close();
        node.close();
    }

    @Test
    void aServiceIsCriticalForAMinuteAtLeastBeforeItIsDeregistered() {
        Check hasty = TTL.withDeregisterAfter(Duration.ofSeconds(5));
        services.start(new ConfiguredServices(
                Map.of("db", new Registration(Service.of("db", 1), List.of(hasty))), List.of()));
        services.register(WEB, hasty, TTL, TTL.withDeregisterAfter(Duration.ofSeconds(61)))
                .join();
        services.addCheck("web", hasty.withId("added")).join();
        assertEquals(
                List.of(60L, 60L, 0L, 61L, 60L),
                services.registrations().stream()
                        .flatMap(registration -> registration.checks().stream())
                        .map(check -> check.policy().deregisterAfter().toSeconds())
                        .toList());
    }

    @Test
    void earlierChecksStayUntilThereAreTooMany() {
        for (int i = 0; i < Registration.MAX_CHECKS; i++) {
            services.registerKeepingChecks(new Registration(WEB, List.of(TTL.withId("c" + i))))
                    .join();
        }
        CompletionException full = assertThrows(
                CompletionException.class,
                () -> services.registerKeepingChecks(new Registration(WEB, List.of(TTL)))
                        .join());
        assertTrue(full.getMessage().contains("?replace-existing-checks"), full.getMessage());
        services.register(WEB, TTL).join();
        assertEquals(
                List.of("service:web"),
                services.localChecks().stream().map(CheckState::id).toList());
    }

    @Test
    void aSavedServiceAtAWildcardOpensAndItsCheckStillFollowsNoRedirect() throws IOException {
        Files.writeString(file, """
                {"format":"hearsay-services","version":1}
                {"key":"service/web","value":{"service":{"id":"web","name":"web","address":"0.0.0.0","port":80},"checks":[%s]}}
                """.formatted(
                        "{\"id\":\"c\",\"http\":\"http://127.0.0.1:1\",\"interval\":\"10s\",\"service_id\":\"web\"}"));
        services.start(ConfiguredServices.NONE);
        assertEquals("127.0.0.1:80", services.allInstances("web").get(0).authority());
        assertFalse(((CheckTarget.Http)
                        services.registrations().get(0).checks().get(0).target())
                .followsRedirects());
    }
}
