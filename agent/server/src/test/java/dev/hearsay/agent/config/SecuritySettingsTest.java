package dev.hearsay.agent.config;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecuritySettingsTest {
    @TempDir
    Path folder;

    private AgentSettings read(String yaml) throws Exception {
        return new ConfigSource(
                        List.of(Files.writeString(folder.resolve("agent.yaml"), "{" + yaml + "}")
                                .toString()),
                        Map.of())
                .read();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tls_ca: a                                                | -tls-ca needs -tls-cert
            tls_cert: a, tls_ca: a                                   | -tls-cert needs -tls-peers
            tls_cert: a, tls_ca: a, tls_peers: [a], transport: udp   | needs -transport=tcp
            tls_cert: a, tls_ca: a, tls_peers: [a]                   | a does not exist
            https: true                                              | -https needs
            https_client_ca: a                                       | needs -https
            http_access_file: a                                      | no such file
            ports: {https: 8501}                                     | needs cert_file
            ports: {https: 8501, http: 8500}                         | set ports.http to -1
            ports: {https: 8501}, cert_file: a, verify_incoming_https: true | needs ca_file
            tls: {defaults: {cert_file: a}}                          | needs ports.https
            tls: {defaults: {verify_outgoing: true}}                 | asks for TLS between agents
            tls: {defaults: {tls_cipher_suites: a}}                  | not supported
            """)
    void incompleteSettingsAreRefused(String yaml, String cause) {
        String mistakes =
                assertThrows(ConfigException.class, () -> read(yaml)).mistakes().toString();
        assertTrue(mistakes.contains(cause), mistakes);
    }

    @Test
    void aReloadKeepsTheTokenUntilARestartBringsTheAccessFile() throws Exception {
        AgentSettings next = read("rpc_auth: a, http_access_file: " + Files.createFile(folder.resolve("access")));
        assertTrue(
                read("rpc_auth: a, http_token: abcdefghijklmnop").reloaded(next).has(Setting.HTTP_TOKEN));
    }
}
