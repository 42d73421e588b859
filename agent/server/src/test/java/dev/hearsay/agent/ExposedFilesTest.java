package dev.hearsay.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.node.runtime.ConditionKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** On macOS, a private folder lies above all temporary files. */
@EnabledOnOs(OS.LINUX)
class ExposedFilesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            encrypt_key: AAAAAAAAAAAAAAAAAAAAAA== | rw-r--r-- | rwxr-xr-x | true
            encrypt_key: AAAAAAAAAAAAAAAAAAAAAA== | rw-r--r-- | rwx--x--x | true
            encrypt_key: AAAAAAAAAAAAAAAAAAAAAA== | rw-r--r-- | rwxr-x--- | false
            encrypt_key: AAAAAAAAAAAAAAAAAAAAAA== | rw-r----- | rwxr-xr-x | false
            {rpc_auth: sesame, http_addr: off}    | rw-r--r-- | rwxr-xr-x | true
            encrypt_key: none                     | rw-r--r-- | rwxr-xr-x | false
            """)
    void aConfigurationFileIsReportedIfEveryUserCanReadASecretInIt(
            String yaml, String fileMode, String folderMode, boolean reported, @TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("agent.yaml"), yaml);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(fileMode));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString(folderMode));
        ConfigSource source = new ConfigSource(List.of(file.toString()), Map.of(Setting.BIND, List.of("127.0.0.1:0")));
        try (AgentCluster cluster = NodeStart.start(source.read())) {
            assertEquals(reported, cluster.conditionList().has(ConditionKind.FILES_EXPOSED));
        }
    }
}
