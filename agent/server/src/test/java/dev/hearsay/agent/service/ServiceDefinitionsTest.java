package dev.hearsay.agent.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ServiceDefinitionsTest {
    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text.replace('\'', '"'));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'ID':'w','Name':'web','Port':80,'Check':{'CheckID':'c','TTL':'90s','DeregisterCriticalServiceAfter':'1h'}}",
                "{'id':'w','name':'web','port':80.0,'checks':[{'id':'c','ttl':'1m30s','deregister_critical_service_after':'60m'}]}"
            })
    void bothOfConsulsSpellingsMeanTheSame(String text) throws IOException {
        assertEquals(ServiceDefinitions.STRICT.service(json(text)), ServiceDefinitions.LENIENT.service(json(text)));
        Check check = Check.ttl(Duration.ofSeconds(90)).withId("c").withDeregisterAfter(Duration.ofHours(1));
        assertEquals(
                new Registration(Service.of("web", 80).withId("w"), List.of(check)),
                ServiceDefinitions.STRICT.service(json(text)));
    }

    @Test
    void failuresBeforeWarningIsAcceptedWithoutEffect() throws IOException {
        String web = "{'Name':'web','Check':{'TCP':'db:1','Interval':'1s',%s'FailuresBeforeCritical':3}}";
        List<DefinitionException> warnings = new ArrayList<>();
        assertEquals(
                ServiceDefinitions.LENIENT.service(json(web.formatted(""))),
                ServiceDefinitions.LENIENT.service(json(web.formatted("'FailuresBeforeWarning':1,")), warnings::add));
        assertEquals(1, warnings.size());
    }

    @Test
    void clientsMaySendZeroValuesAlsoInUnknownFieldsAndNanoseconds() throws IOException {
        JsonNode sent = json("""
                {'ID':'','Name':'web','Tags':null,'Kind':'','Connect':{'Native':false},'EnableTagOverride':false,'New':0,
                 'Check':{'Header':{}},
                 'Checks':[{'TCP':':80','Interval':10000000000,'TTL':'0s','Method':'GET','Status':'','SuccessBeforePassing':0}]}""");
        assertEquals(
                new Registration(Service.of("web", 0), List.of(Check.tcp("localhost", 80))),
                ServiceDefinitions.LENIENT.service(sent));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Connect':{'SidecarService':{}}",
                "'Kind':'connect-proxy'",
                "'Namespace':'team'",
                "'Check':{'AliasService':'db'}",
                "'Check':{'Args':['true'],'DockerContainerID':'f9','Interval':'1s'}"
            })
    void whatWouldChangeTheMeaningIsRefusedEvenForClients(String field) {
        DefinitionException e = assertThrows(
                DefinitionException.class,
                () -> ServiceDefinitions.LENIENT.service(json("{'Name':'web'," + field + "}")));
        assertTrue(e.rule().startsWith("it is not supported: "), e.rule());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'Port':'http'                                 | Port           | a whole number
            'port':70000                                  | port           | 0 to 65535
            'port':4294967376                             | port           | out of range
            'port':1,'Port':2                             | Port           | the same field
            'adress':'a'                                  | adress         | is 'address' meant?
            'tags':['a',1]                                | tags[1]        | in quotes
            'meta':{'version':1.10}                       | meta.version   | in quotes
            'token':'t'                                   | token          | no effect
            'check':{}                                    | check          | needs one of
            'check':{'tcp':'a:1'}                         | check          | needs an interval
            'check':{'tcp':'a','interval':'1s'}           | check.tcp      | host:port
            'check':{'tcp':'a:1','ttl':'1s'}              | check.ttl      | also has tcp
            'check':{'ttl':'1s','method':'PUT'}           | check.method   | belongs to an http check
            'checks':[{'ttl':'1s'},{'ttl':10}]            | checks[1].ttl  | with units
            """)
    void aMistakeNamesItsField(String fields, String field, String rule) {
        DefinitionException e = assertThrows(
                DefinitionException.class,
                () -> ServiceDefinitions.STRICT.service(json("{'name':'web'," + fields + "}")));
        assertEquals(field, e.field());
        assertTrue(e.rule().contains(rule), e.rule());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'HealthCheck':{'TTL':'1s'}                    | HealthCheck
            'Check':{'TTL':'1s','Deregister':'1m'}        | Check.Deregister
            'Check':{'GRPC':'dns:///a:1','Interval':'1s'} | Check.GRPC
            'Future':true                                 | Future
            'Future':[0]                                  | Future
            'Future':1e400                                | Future
            'Check':{'TTL':['1s']}                        | Check.TTL
            'Check':{'TTL':1e30}                          | Check.TTL
            'Address':'0.0.0.0'                           | Address
            'Address':'::'                                | Address
            'Address':'[::]'                              | Address
            'Address':'0:0:0:0:0:0:0:0'                   | Address
            'Address':'::ffff:0.0.0.0'                    | Address
            """)
    void aClientsMistakeIsNotPassedOver(String fields, String field) {
        DefinitionException e = assertThrows(
                DefinitionException.class,
                () -> ServiceDefinitions.LENIENT.service(json("{'Name':'web'," + fields + "}"), ignored -> {}));
        assertEquals(field, e.field());
    }

    @Test
    void aFileOfConsulsIsReadAndItsFieldsWithoutEffectAreReported() throws IOException {
        JsonNode file = json("""
                {'name':'web','port':'80','token':'t','enable_tag_override':true,'meta':[{'k':'v'}],'weights':[{'passing':3}],
                 'checks':[{'ttl':'8760h','timeout':'1s'},{'tcp':'a:1','grpc':'a:2','interval':'10s','tls_skip_verify':true}]}""");
        List<String> ignored = new ArrayList<>();
        assertEquals(
                new Registration(
                        Service.of("web", 80).withMeta(Map.of("k", "v")).withWeights(3, 1),
                        List.of(Check.ttl(Duration.ofDays(365)), Check.tcp("a", 1))),
                ServiceDefinitions.STRICT.service(file, field -> ignored.add(field.field())));
        assertEquals(
                List.of(
                        "enable_tag_override",
                        "token",
                        "checks[0].timeout",
                        "checks[1].grpc",
                        "checks[1].tls_skip_verify"),
                ignored);
    }

    @Test
    void whatIsWrittenReadsBackTheSame() {
        Registration registration = new Registration(
                Service.of("Web", 80)
                        .withId("w")
                        .withAddress("::1")
                        .withTags("a", "")
                        .withMeta(Map.of("K_k", "v"))
                        .withWeights(3, 0),
                List.of(
                        Check.of(new CheckTarget.Http(
                                URI.create("https://localhost/?a=%20"),
                                "PUT",
                                Map.of("X", List.of("1", "2")),
                                "b",
                                true)),
                        Check.of(new CheckTarget.Http(URI.create("https://[::1]"), "GET", Map.of(), "", false)
                                .withRedirects(true)
                                .withTlsServerName("shop")),
                        Check.of(new CheckTarget.Grpc("::1", 9, "", true, false).withTlsServerName("shop")),
                        Check.of(new CheckTarget.Grpc("::1", 9, "a.B/c", true, true))
                                .withThresholds(2, 3),
                        Check.tcp("::1", 1)
                                .withTimeout(Duration.ofNanos(1_000_001))
                                .withNotes("n"),
                        Check.script("test", "").withDeregisterAfter(Duration.ofDays(30)),
                        Check.ttl(Duration.ofMillis(1001)).withInitialStatus(HealthStatus.WARNING)));
        assertEquals(registration, ServiceDefinitions.STRICT.service(DefinitionJson.of(registration)));
        for (Check check : registration.checks()) {
            CheckDefinition alone = new CheckDefinition("w", check);
            assertEquals(alone, ServiceDefinitions.STRICT.check(DefinitionJson.of(alone)));
        }
    }
}
