package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import dev.hearsay.net.Await;
import dev.hearsay.net.TestCa;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The TCP transport, TLS and HTTPS beside real programs. */
@Execution(ExecutionMode.CONCURRENT)
class TcpAndTlsTest {
    private static final String SECRET = "-0123456789abcdef";

    @TempDir
    Path folder;

    private Network network;

    @BeforeEach
    void makeNetwork() throws Exception {
        network = Network.create();
    }

    @AfterEach
    void stop() throws IOException {
        if (network != null) {
            network.close();
        }
    }

    private Host withoutUdp(String name) throws Exception {
        Host host = network.host(name);
        host.run("nft", "table inet u { chain i { type filter hook input priority 0; meta l4proto udp drop; }; }");
        return host;
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private static void await(String text, Callable<String> source) {
        Await.until(text, Network.BOUND, () -> source.call().contains(text));
    }

    @Test
    void noRequestFailsInAMoveFromUdpThreeRenewalsAndAChangeOfCa() throws Exception {
        ProcessOnHost program = network.host("a").start(TlsPrograms.class, "load", folder.toString());
        assertEquals(0, program.exitCode(), program.log());
    }

    @Test
    void silencesPassBothWaysBetweenUsAndTwoAlertmanagersThatRequireCertificates() throws Exception {
        Installed.require("prometheus-alertmanager", "Debian");
        Host host = withoutUdp("a");
        TestCa ca = new TestCa(folder);
        Path routes = write("routes.yml", "{route: {receiver: nobody}, receivers: [{name: nobody}]}");
        Path tls = write("tls.yml", """
                tls_server_config:
                  {cert_file: $/tls.crt, key_file: $/tls.key, client_ca_file: $/ca.crt, client_auth_type: RequireAndVerifyClientCert}
                tls_client_config: {cert_file: $/tls.crt, key_file: $/tls.key, ca_file: $/ca.crt}
                """.replace("$", ca.issue("alertmanager").toString()));
        for (int i = 1; i <= 2; i++) {
            host.start(List.of(
                    "prometheus-alertmanager",
                    "--config.file=" + routes,
                    "--cluster.tls-config=" + tls,
                    "--storage.path=" + folder.resolve("data" + i),
                    "--web.listen-address=127.0.0.1:900" + i,
                    "--cluster.listen-address=0.0.0.0:910" + i,
                    "--cluster.advertise-address=127.0.0.1:910" + i,
                    "--cluster.peer=127.0.0.1:9101"));
        }
        ProcessOnHost peer =
                host.start(TlsPrograms.class, "peer", ca.issue("hearsay").toString());
        peer.awaitLog("joined with");
        Await.until("gossip brings a silence", Network.BOUND, () -> {
            host.run(
                    "amtool",
                    "--alertmanager.url=http://127.0.0.1:9001",
                    "silence",
                    "add",
                    "-a",
                    "test",
                    "-c",
                    "original",
                    "job=a");
            return peer.log().contains("copied");
        });
        for (String api : List.of("127.0.0.1:9001/api/v2/", "127.0.0.1:9002/api/v2/")) {
            await("our-copy", () -> host.run("curl", "-sS", api + "silences"));
            await("\"name\":\"hearsay\"", () -> host.run("curl", "-sS", api + "status"));
        }
    }

    @Test
    void aSidecarThatDiesForTenSecondsGivesNoPartitionASecondHolder() throws Exception {
        Installed.require("haproxy", "Debian");
        List<String> haproxy =
                List.of("haproxy", "-db", "-f", write("haproxy.cfg", """
                global
                  uid 1337
                  nbthread 1
                  maxconn 200
                defaults
                  mode tcp
                  retries 0
                  timeout connect 10s
                  timeout client 1h
                  timeout server 1h
                listen both-ways
                  bind :15001
                  server original 0.0.0.0:7946
                """).toString());
        List<ProcessOnHost> pods = new ArrayList<>();
        Host host = null;
        ProcessOnHost proxy = null;
        for (int i = 1; i <= 3; i++) {
            host = withoutUdp("p" + i).plug("eth0", "lan", "10.1.0." + i + "/24");
            host.run("nft", """
                    table ip mesh {
                      chain o { type nat hook output priority -100; meta skuid != 1337 tcp dport 7946 redirect to :15001; }
                      chain i { type nat hook prerouting priority -100; tcp dport 7946 redirect to :15001; }
                    }""");
            proxy = host.start(haproxy);
            pods.add(host.start(TlsPrograms.class, "holder", "10.1.0." + i));
        }
        awaitShares(pods);
        proxy.close();
        // Each pod prints a line a second.
        awaitMore(pods.get(2), "alive", 10);
        host.start(haproxy);
        for (ProcessOnHost pod : pods) {
            awaitMore(pod, "alive 3", 2);
        }
        awaitShares(pods);
        assertTrue(count(pods.get(2), "SUSPECTED") > 0, "the proxy was bypassed");
        assertOneHolder(pods);
    }

    private static void awaitShares(List<ProcessOnHost> pods) {
        for (ProcessOnHost pod : pods) {
            Await.until(
                    "it holds its share", Network.BOUND, () -> count(pod, "acquired") - count(pod, "released") == 3);
        }
    }

    /** All processes of a machine share the monotonic clock. */
    private static void assertOneHolder(List<ProcessOnHost> pods) throws IOException {
        StringBuilder logs = new StringBuilder();
        for (ProcessOnHost pod : pods) {
            logs.append(pod.log()).append("---\n");
        }
        Set<String> held = new HashSet<>();
        Pattern.compile("(acquired|released) (\\d) (\\d+)\\n")
                .matcher(logs)
                .results()
                .sorted(Comparator.comparingLong(line -> Long.parseLong(line.group(3))))
                .forEachOrdered(line -> assertTrue(
                        line.group(1).equals("acquired") ? held.add(line.group(2)) : held.remove(line.group(2)),
                        () -> line.group() + "in\n" + logs));
    }

    private static long count(ProcessOnHost pod, String start) throws IOException {
        return pod.log().lines().filter(line -> line.startsWith(start)).count();
    }

    private static void awaitMore(ProcessOnHost pod, String start, int more) throws IOException {
        long goal = count(pod, start) + more;
        Await.until(start, Network.BOUND, () -> count(pod, start) >= goal);
    }

    @Test
    void curlConsulAndPrometheusUseHttpsWithTheirOwnTokens() throws Exception {
        Installed.require("consul", "conda-forge");
        Installed.require("prometheus", "conda-forge");
        Host host = withoutUdp("a");
        String tls = new TestCa(folder).issue("a").toString();
        Path access = write("access", "scraper read r$\nweb service services=web s$\n".replace("$", SECRET));
        Path config = write("consul.hcl", """
                ports { https = 8501 }
                tls {
                  defaults {
                    cert_file = "$/tls.crt"
                    key_file = "$/tls.key"
                    ca_file = "$/ca.crt"
                    verify_incoming = true
                  }
                }
                """.replace("$", tls));
        ProcessOnHost agent = host.start(AgentProcess.hearsay(
                "agent",
                "-bind=127.0.0.1",
                "-config-file=" + config,
                "-http-access-file=" + access,
                "-http-token=a" + SECRET,
                "-rpc-auth=sesame",
                "-tls-cert=" + tls + "/tls.crt",
                "-tls-key=" + tls + "/tls.key",
                "-tls-ca=" + tls + "/ca.crt",
                "-tls-peers=*.test"));
        agent.awaitLog("Log data will now stream in");

        String consul = "cd " + tls
                + "; CONSUL_HTTP_ADDR=https://127.0.0.1:8501 CONSUL_CACERT=ca.crt CONSUL_CLIENT_CERT=tls.crt CONSUL_CLIENT_KEY=tls.key CONSUL_HTTP_TOKEN=%s"
                + SECRET + " consul %s";
        host.run("sh", "-c", consul.formatted("a", "kv put color blue"));
        host.run("sh", "-c", consul.formatted("s", "services register -name=web"));
        assertEquals("blue\n", host.run("sh", "-c", consul.formatted("r", "kv get color")));
        assertThrows(IOException.class, () -> host.run("sh", "-c", consul.formatted("r", "kv delete color")));

        String anonymous = "cd " + tls + "; curl -sSf --cacert ca.crt -H 'Authorization: Bearer s" + SECRET + "' ";
        String curl = anonymous + "--cert tls.crt --key tls.key https://127.0.0.1:7474/v1/";
        assertFalse(host.run("sh", "-c", curl + "agent --tls-max 1.2 -H 'Connection: close'")
                .contains(SECRET));
        host.run("sh", "-c", curl + "agent/services/web -X DELETE");
        for (String refused : List.of(
                curl + "leave -X POST",
                curl + "agent/services --json '{\"name\":\"db\"}'",
                anonymous + "https://127.0.0.1:7474/livez",
                anonymous + "http://127.0.0.1:7474/livez")) {
            assertThrows(IOException.class, () -> host.run("sh", "-c", refused), refused);
        }

        Path scrape = write("prometheus.yml", """
                scrape_configs:
                  - job_name: hearsay
                    scrape_interval: 2s
                    scheme: https
                    tls_config: {ca_file: $/ca.crt, cert_file: $/tls.crt, key_file: $/tls.key}
                    authorization: {credentials: r%s}
                    static_configs: [{targets: ['127.0.0.1:7474']}]
                """.formatted(SECRET).replace("$", tls));
        host.start(List.of("prometheus", "--config.file=" + scrape, "--storage.tsdb.path=" + folder.resolve("tsdb")));
        for (String metric :
                List.of("hearsay_tls_expiry_timestamp_seconds", "hearsay_https_expiry_timestamp_seconds")) {
            await(metric, () -> host.run("curl", "-sS", "127.0.0.1:9090/api/v1/query?query=" + metric));
        }
        agent.awaitLog("PUT /v1/kv/color from 127.0.0.1 with the token 'http_token': 200");
        agent.awaitLog("DELETE /v1/kv/color from 127.0.0.1 with the token 'scraper': 403");
        agent.awaitLog("POST /v1/agent/services from 127.0.0.1 with the token 'web': 403");
        assertFalse(agent.log().contains(SECRET));
    }
}
