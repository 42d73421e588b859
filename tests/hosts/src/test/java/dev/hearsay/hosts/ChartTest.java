package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.abort;

import dev.hearsay.agent.config.AgentSettings;
import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Setting;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.core.JacksonException;

/** The Helm chart, and the plain manifests that are rendered from it. */
@Execution(ExecutionMode.CONCURRENT)
class ChartTest {
    private static final String CHART = "../../deploy/helm/hearsay";
    private static final String ALL_VALUES = "--values=src/test/resources/all-values.yaml";

    @BeforeAll
    static void needsHelm() throws InterruptedException {
        try {
            Commands.run("sh", "-c", "command -v helm");
        } catch (IOException e) {
            System.err.println("""

                    ****************************************************************************
                    *  SKIPPED: the tests of the Helm chart, because 'helm' is not installed.  *
                    *  The chart and the plain manifests are NOT checked by this build.        *
                    ****************************************************************************
                    """);
            abort("no helm");
        }
    }

    private static Manifest template(String values) throws IOException, InterruptedException {
        return render("--values=src/test/resources/no-volumes.yaml", values);
    }

    private static Manifest render(String first, String second) throws IOException, InterruptedException {
        // A name that YAML reads as a boolean wherever a template forgets to quote it.
        return Manifest.parse(Commands.run("helm", "template", "true", CHART, "--kube-version=1.26.0", first, second));
    }

    @Test
    void onlyAStatefulSetMustChoosePersistence() throws Exception {
        String message = assertThrows(IOException.class, () -> render("--set=replicas=3", "--set=consul.enabled=true"))
                .getMessage();
        assertTrue(message.contains("To upgrade a release that has no volumes, set false"), message);
        for (boolean enabled : List.of(true, false)) {
            StatefulSet set = render("--set=replicas=3", "--set=persistence.enabled=" + enabled)
                    .all(StatefulSet.class)
                    .get(0);
            assertEquals(
                    enabled ? 1 : 0, set.getSpec().getVolumeClaimTemplates().size());
        }
        for (String kind : List.of("--set=kind=Deployment", "--set=kind=DaemonSet")) {
            assertEquals(template(kind), render("--set=replicas=3", kind));
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--set=kind=StatefulSet,persistence.enabled=false",
                "--set=kind=Deployment,encrypt.enabled=false,label=",
                "--values=../../deploy/helm/values/discovery.yaml",
                ALL_VALUES
            })
    void the_chart_passes_lint_and_its_parts_fit(String values) throws Exception {
        Commands.run("helm", "lint", "--strict", CHART, values);
        Manifest manifest = template(values);

        assertServicesLeadToPods(manifest);
        assertProbesReachTheAgent(manifest.container());
        assertTimeToDrainAndLeave(manifest);
    }

    @ParameterizedTest
    @CsvSource({"replicas=1, true", "config.bootstrap=never, false", "extraEnv[0].name=HEARSAY_BOOTSTRAP, false"})
    void majorityIsTheDefaultAndOverridesNoChoice(String value, boolean majority) throws Exception {
        assertEquals(majority, template("--set=" + value).container().getArgs().contains("-bootstrap=majority"));
    }

    @Test
    void turningDnsOnChangesNoExistingService() throws Exception {
        List<Service> after =
                template("--set=consul.enabled=true,dns.enabled=true").all(Service.class);
        assertTrue(after.containsAll(template("--set=consul.enabled=true").all(Service.class)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"k8s.example", "k8s.example."})
    void clusterDomainGivesFullNames(String domain) throws Exception {
        Manifest manifest = template("--set=fullnameOverride=a,seeds={b},clusterDomain=" + domain);
        assertEquals(
                "ready=a-ready.$(POD_NAMESPACE).svc.k8s.example./a.$(POD_NAMESPACE).svc.k8s.example.,b",
                variable(manifest, "HEARSAY_SEEDS"));
        assertThrows(IOException.class, () -> template("--set=clusterDomain=." + domain));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            replicas=1                                                        | 7946
            bypassMesh=null                                                   | 7946
            encrypt.enabled=false,tls.existingSecret=tls,tls.peers={a}        | 7946
            podAnnotations.config\\.linkerd\\.io/skip-outbound-ports=4222-4223 | 4222-4223,7946
            encrypt.enabled=false                                             |
            bypassMesh=false                                                  |
            """)
    void gossipLeavesTheMeshOnlyWhereItIsProtected(String values, String ports) throws Exception {
        Map<String, String> annotations =
                template("--set=" + values).pod().getMetadata().getAnnotations();
        assertEquals(ports, annotations.get("config.linkerd.io/skip-outbound-ports"));
        assertEquals(ports == null ? 0 : 4, annotations.size());
    }

    @Test
    void manualTakesGossipOutOfTheMeshAsTheChartDoes() throws Exception {
        assertEquals(
                template("--set=replicas=1").pod().getMetadata().getAnnotations(),
                Manifest.documented().pod().getMetadata().getAnnotations());
    }

    @Test
    void bootstrapReachesTheAgent() throws Exception {
        assertTrue(template("--set=bootstrap=never").container().getArgs().contains("-bootstrap=never"));
    }

    @Test
    void certificates_and_tokens_come_from_secrets_that_can_be_renewed() throws Exception {
        Manifest manifest = template(
                "--set=tls.existingSecret=certs,tls.peers={*.a,b},tls.https=true,accessSecret=tokens,transport=mixed");
        assertTrue(
                manifest.container().getArgs().containsAll(List.of("-tls-peers=*.a,b", "-https", "-transport=mixed")));
        assertEquals(flag(manifest.container(), "-token-file="), variable(manifest, "HEARSAY_TOKEN_FILE"));
        Map.of("-tls-key=", "certs", "-http-access-file=", "tokens", "-token-file=", "tokens")
                .forEach((option, secret) -> {
                    var mount = manifest.container().getVolumeMounts().stream()
                            .filter(each -> flag(manifest.container(), option).startsWith(each.getMountPath() + "/"))
                            .findFirst()
                            .orElseThrow();
                    assertNull(mount.getSubPath());
                    assertTrue(manifest.pod().getSpec().getVolumes().stream()
                            .anyMatch(each -> each.getName().equals(mount.getName())
                                    && each.getSecret().getSecretName().equals(secret)));
                });
        assertThrows(IOException.class, () -> template("--set=tls.existingSecret=certs"));
        assertThrows(IOException.class, () -> template("--set=tls.https=true"));
    }

    @Test
    void cas_come_from_a_bundle_and_a_revocation_restarts_no_pod() throws Exception {
        String tls =
                "--set=tls.existingSecret=certs,tls.peers={*.a},tls.caBundle.configMap=roots,tls.caBundle.key=all.pem";
        Manifest manifest = template(tls + ",tls.deny={x.a,y.a}");
        assertEquals(template(tls).pod(), manifest.pod());
        ConfigMap denied = manifest.all(ConfigMap.class).get(0);
        assertEquals(Map.of("deny", "x.a\ny.a"), denied.getData());
        assertEquals("/run/hearsay-ca/ca.crt", flag(manifest.container(), "-tls-ca="));
        assertEquals(
                List.of(denied.getMetadata().getName(), "roots"),
                manifest.pod().getSpec().getVolumes().stream()
                        .filter(each -> each.getConfigMap() != null)
                        .map(each -> each.getConfigMap().getName())
                        .toList());
        assertThrows(IOException.class, () -> template(tls + ",tls.caBundle.secret=roots"));
        assertThrows(IOException.class, () -> template("--set=tls.deny={x.a}"));
    }

    private static void assertServicesLeadToPods(Manifest manifest) {
        Service headless = manifest.headlessService();
        assertTrue(headless.getSpec().getPublishNotReadyAddresses());
        String name = headless.getMetadata().getName();
        assertEquals(
                "ready=" + name + "-ready/" + name,
                variable(manifest, "HEARSAY_SEEDS").split(",")[0]);
        assertTrue(manifest.all(Service.class).stream()
                .filter(service -> service.getMetadata().getName().equals(name + "-ready"))
                .map(Service::getSpec)
                .anyMatch(ready -> "None".equals(ready.getClusterIP()) && ready.getPublishNotReadyAddresses() == null));
        for (StatefulSet set : manifest.all(StatefulSet.class)) {
            assertEquals(headless.getMetadata().getName(), set.getSpec().getServiceName());
            assertEquals("Parallel", set.getSpec().getPodManagementPolicy());
        }
        Map<String, String> labels = manifest.pod().getMetadata().getLabels();
        for (Service service : manifest.all(Service.class)) {
            service.getSpec().getSelector().forEach((key, value) -> assertEquals(value, labels.get(key)));
            for (ServicePort port : service.getSpec().getPorts()) {
                IntOrString target = port.getTargetPort();
                assertTrue(
                        manifest.container().getPorts().stream()
                                .filter(each -> each.getProtocol().equals(port.getProtocol()))
                                .anyMatch(each -> each.getName().equals(target.getStrVal())
                                        || each.getContainerPort().equals(target.getIntVal())),
                        port::toString);
            }
        }
    }

    private static void assertProbesReachTheAgent(Container container) {
        List<HTTPGetAction> probes = Stream.of(
                        container.getStartupProbe(), container.getLivenessProbe(), container.getReadinessProbe())
                .map(Probe::getHttpGet)
                .toList();
        assertEquals(
                List.of("/livez", "/livez", "/readyz"),
                probes.stream().map(HTTPGetAction::getPath).toList());
        for (HTTPGetAction probe : probes) {
            assertEquals(
                    "0.0.0.0:" + port(container, probe.getPort()).getContainerPort(), flag(container, "-probe-addr="));
        }
    }

    private static void assertTimeToDrainAndLeave(Manifest manifest) throws Exception {
        List<String> drain = List.of(flag(manifest.container(), "-drain="));
        AgentSettings settings = new ConfigSource(List.of(), Map.of(Setting.DRAIN, drain)).read();
        long timeout =
                Long.parseLong(flag(manifest.container(), "-shutdown-timeout=").replace("s", ""));
        assertTrue(2 * settings.time(Setting.DRAIN).toSeconds() <= timeout, "the timeout shortens the drain");
        assertTrue(timeout < manifest.pod().getSpec().getTerminationGracePeriodSeconds(), timeout + " s");
        Duration leave =
                settings.time(Setting.BROADCAST_TIMEOUT).multipliedBy(2).plusSeconds(1);
        long needed = settings.time(Setting.DRAIN).plus(leave).plusSeconds(10).toSeconds();
        assertTrue(needed < manifest.pod().getSpec().getTerminationGracePeriodSeconds(), needed + " s");
    }

    /** A patch merges ports by number, and would drop one of the two from a service or a container that exists. */
    @Test
    void turning_dns_on_creates_a_service_that_needs_no_patched_port() throws Exception {
        List<String> before = template("--set=consul.enabled=true").all(Service.class).stream()
                .map(service -> service.getMetadata().getName())
                .toList();
        List<String> created = template("--set=consul.enabled=true,dns.enabled=true").all(Service.class).stream()
                .filter(service -> !before.contains(service.getMetadata().getName()))
                .flatMap(service -> service.getSpec().getPorts().stream())
                .map(port -> port.getProtocol() + " " + port.getPort() + " "
                        + port.getTargetPort().getIntVal())
                .toList();
        assertEquals(List.of("UDP 53 8600", "TCP 53 8600"), created);
    }

    @Test
    void voters_are_the_first_pods_or_are_named() throws Exception {
        assertEquals(
                "true-hearsay-0,true-hearsay-1,true-hearsay-2",
                variable(template("--set=voters=3,replicas=5"), "HEARSAY_VOTERS"));
        assertEquals("a,b,c", variable(template("--set=kind=Deployment,voters={a,b,c}"), "HEARSAY_VOTERS"));
        for (String wrong : List.of("--set=voters=3,kind=Deployment", "--set=voters=5")) {
            assertTrue(assertThrows(IOException.class, () -> template(wrong))
                    .getMessage()
                    .contains("needs kind=StatefulSet with at least as many replicas"));
        }
    }

    @Test
    void values_reach_the_agent_as_they_were_written(@TempDir Path folder) throws Exception {
        Manifest manifest = template(ALL_VALUES);
        String config = manifest.all(ConfigMap.class).get(0).getData().get("agent.json");
        Files.writeString(folder.resolve("agent.json"), config);
        AgentSettings settings = new ConfigSource(List.of(folder.toString()), Map.of()).read();

        assertEquals(134_217_728, settings.state().maxBytes());
        assertEquals(Map.of("role", "yes"), settings.tags());
        assertEquals("a: b # c", variable(manifest, "HEARSAY_LABEL"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "replica=3 | replica",
                "kind=Job | DaemonSet",
                "kind=Deployment,persistence.enabled=true | needs kind=StatefulSet",
                "config.drain=1m | use the value drainSeconds",
                "fullnameOverride=a.b | cannot name a service"
            })
    void a_wrong_value_is_refused(String values, String advice) {
        String message = assertThrows(IOException.class, () -> template("--set=" + values))
                .getMessage();
        assertTrue(message.substring(message.indexOf("Error:")).contains(advice), message);
    }

    @Test
    void the_plain_manifests_are_what_the_chart_renders(@TempDir Path folder) throws Exception {
        Commands.run("../../deploy/helm/render", folder.toString());
        Files.copy(Manifest.PLAIN.resolve("sweep-job.yaml"), folder.resolve("sweep-job.yaml"));

        assertEquals(manifests(folder), manifests(Manifest.PLAIN), "run deploy/helm/render");
    }

    @Test
    void the_chart_has_the_version_of_the_project() throws Exception {
        String version = Files.readString(Path.of("../../pom.xml")).split("</?revision>")[1];
        List<String> expected = List.of("version: " + version, "appVersion: " + version);
        assertTrue(
                Files.readAllLines(Path.of(CHART, "Chart.yaml")).containsAll(expected), "Chart.yaml needs " + expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"clusterIp: None", "selector: {a: 1}", "ports: [{port: '1'}]", "type: a, type: b"})
    void a_mistake_in_a_manifest_would_be_noticed(String spec) {
        assertThrows(
                JacksonException.class, () -> Manifest.parse("{apiVersion: v1, kind: Service, spec: {" + spec + "}}"));
    }

    private static Map<Path, Manifest> manifests(Path folder) throws IOException {
        Map<Path, Manifest> all = new TreeMap<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                all.put(file.getFileName(), Manifest.parse(Files.readString(file)));
            }
        }
        return all;
    }

    private static ContainerPort port(Container container, IntOrString name) {
        return container.getPorts().stream()
                .filter(port -> port.getName().equals(name.getStrVal()))
                .findFirst()
                .orElseThrow();
    }

    private static String flag(Container container, String prefix) {
        return container.getArgs().stream()
                .filter(flag -> flag.startsWith(prefix))
                .findFirst()
                .orElseThrow()
                .substring(prefix.length());
    }

    private static String variable(Manifest manifest, String name) {
        return manifest.container().getEnv().stream()
                .filter(variable -> variable.getName().equals(name))
                .findFirst()
                .orElseThrow()
                .getValue();
    }
}
