package dev.hearsay.agent.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.InsideAgent;
import dev.hearsay.agent.config.Setting;
import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.api.Codec;
import dev.hearsay.api.StateBackup.Existing;
import dev.hearsay.net.Await;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code hearsay state export} and {@code import}, from one cluster into another. */
class BackupCommandTest {
    /** Together they are longer than one request may be. */
    private static final int KEYS = 24;

    private final byte[] value = new byte[60_000];

    @TempDir
    private Path folder;

    private InsideAgent source;
    private InsideAgent target;
    private Path file;

    @BeforeEach
    void export() throws Exception {
        source = InsideAgent.start("source", Map.of());
        target = InsideAgent.start(
                "target", Map.of(Setting.STATE_FILE, folder.resolve("state.db").toString()));
        new Random(1).nextBytes(value);
        for (int i = 0; i < KEYS; i++) {
            source.put("m", "k" + i, value);
        }
        file = folder.resolve("state.backup");
        assertEquals("Exported 24 entries to " + file + "\n", source.type("state", "export", file.toString()));
    }

    @AfterEach
    void stop() {
        source.close();
        target.close();
    }

    private Map<String, byte[]> imported() {
        return target.cluster().state().map("m", Codec.BYTES).all();
    }

    private static void assertSays(String part, String said) {
        assertTrue(said.contains(part), said);
    }

    @Test
    void aFileBringsTheKeysToANewCluster() {
        assertSays(": 24 entries written, 0 unchanged, 0 expired\n", target.type("state", "import", file.toString()));
        assertEquals(KEYS, imported().size());
        assertArrayEquals(value, imported().get("k23"));

        target.put("m", "k0", new byte[1]);
        assertSays("\"written\": 0", target.type("state", "import", "-keep-existing", "-format=json", file.toString()));
        assertSays(": 1 entry written, 23 unchanged", target.type("state", "import", file.toString()));
    }

    @Test
    void aDashPipesTheBackupAndNothingElse() {
        ByteArrayOutputStream pipe = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        assertEquals(
                0, new Cli(new PrintStream(pipe), new PrintStream(err)).run("state", "export", source.rpcFlag(), "-"));
        assertEquals("Exported 24 entries\n", err.toString(UTF_8));
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(pipe.toByteArray()));
        try {
            assertSays("24 entries written", target.type("state", "import", "-"));
        } finally {
            System.setIn(before);
        }
    }

    @Test
    void anExportToAFullOutputFails() throws IOException {
        OutputStream closed = OutputStream.nullOutputStream();
        closed.close();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        assertEquals(
                1,
                new Cli(new PrintStream(closed), new PrintStream(err)).run("state", "export", source.rpcFlag(), "-"));
        assertFalse(err.toString(UTF_8).contains("Exported"), err::toString);
    }

    @Test
    void aCutFileIsRefusedAndChangesNothing() throws IOException {
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 1));
        assertEquals(
                "Error importing state: the backup is cut off at byte " + (whole.length - 1)
                        + ", after 24 entries. Nothing was changed\n[exit 1]\n",
                target.type("state", "import", file.toString()));
        assertEquals(Map.of(), imported());
    }

    @Test
    void aClientThatGoesAwayChangesNothingAndBlocksNoOtherImport() throws Exception {
        InputStream broken = InputStream.nullInputStream();
        broken.close();
        InputStream half =
                new SequenceInputStream(new ByteArrayInputStream(Files.readAllBytes(file), 0, 700_000), broken);
        try (RpcClient client = target.connect()) {
            assertThrows(IOException.class, () -> client.state().importFrom(half, Existing.OVERWRITE, sent -> {}));
        }
        Await.until(
                "a further import writes all",
                () -> target.type("state", "import", file.toString()).contains("24 entries written"));
    }

    @Test
    void aRefusedExportLeavesTheEarlierFile() throws Exception {
        byte[] before = Files.readAllBytes(file);
        try (InsideAgent stateless = InsideAgent.start("stateless", Map.of(Setting.STATE, "false"))) {
            assertSays("-state=false\n[exit 1]", stateless.type("state", "export", file.toString()));
        }
        assertArrayEquals(before, Files.readAllBytes(file));
    }

    @Test
    void anotherClustersBackupIsReplacedOnlyWithItsOwnFlag() throws Exception {
        byte[] before = Files.readAllBytes(file);
        target.put("m", "new", new byte[1]);
        String refusal =
                "would lose 24 entries. Import it first, export to another file, or replace it with -overwrite\n[exit 1]";
        assertSays(refusal, target.type("state", "export", file.toString()));
        assertSays(refusal, target.type("state", "export", "-force", file.toString()));
        assertArrayEquals(before, Files.readAllBytes(file));

        assertSays("Exported 1 entry", target.type("state", "export", "-overwrite", file.toString()));
        target.put("m", "new", new byte[2]);
        assertSays("Exported 1 entry", target.type("state", "export", file.toString()));
    }

    @Test
    void aWrongFileIsNamed() {
        String missing = folder.resolve("missing/state.backup").toString();
        assertSays(missing + ": its folder does not exist", source.type("state", "export", missing));
        assertSays(missing + ": there is no such file", target.type("state", "import", missing));
        assertSays("is a folder", source.type("state", "export", folder.toString()));
        assertSays(
                "not a backup",
                target.type("state", "import", folder.resolve("state.db").toString()));
        assertSays("belongs to 'state import'", source.type("state", "export", "-keep-existing", missing));
    }
}
