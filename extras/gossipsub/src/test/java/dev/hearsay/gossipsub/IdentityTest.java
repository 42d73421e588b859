package dev.hearsay.gossipsub;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IdentityTest {
    /** Written by the first release that had key files. It never changes. */
    private static final Path STORED = Path.of("src/test/resources/stored/peer.key");

    private static final String STORED_ID = "12D3KooWG5Ya4WWsx5XMszCZgXQpuPdiQgj1h3WPsuybCtLF87Lz";

    @TempDir
    Path folder;

    @Test
    void aStoredKeyKeepsItsId() throws IOException {
        assertEquals(STORED_ID, Identity.load(STORED).peerId().toString());
    }

    @Test
    void aNewFileHasTheStoredFormatAndOnlyItsOwnerMayReadIt() throws IOException {
        Path file = folder.resolve("keys/peer.key");
        PeerId id = Identity.loadOrCreate(file).peerId();

        assertEquals(id, Identity.loadOrCreate(file).peerId());
        assertEquals(68, Files.size(file));
        assertEquals("08011240", HexFormat.of().formatHex(Files.readAllBytes(file), 0, 4));
        assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
        assertArrayEquals(new String[] {"peer.key"}, file.getParent().toFile().list());
    }

    @Test
    void aNewKeyGoesToTheTargetOfALinkOnceItsFolderExists() throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("peer.key"), Path.of("volume/key"));
        assertThrows(IOException.class, () -> Identity.loadOrCreate(link));

        Path target = Files.createDirectory(folder.resolve("volume")).resolve("key");
        assertEquals(Identity.loadOrCreate(link).peerId(), Identity.load(target).peerId());
        assertTrue(Files.isSymbolicLink(link));
    }

    @Test
    void peersThatStartTogetherGetOneIdentity() throws Exception {
        Callable<PeerId> start =
                () -> Identity.loadOrCreate(folder.resolve("peer.key")).peerId();
        ExecutorService threads = Executors.newCachedThreadPool();
        Set<PeerId> ids = new HashSet<>();
        for (Future<PeerId> id : threads.invokeAll(Collections.nCopies(8, start))) {
            ids.add(id.get());
        }
        threads.shutdown();
        assertEquals(1, ids.size());
    }

    @Test
    void aKeyThatWasSavedAsTextIsRead() throws IOException {
        byte[] key = Files.readAllBytes(STORED);
        for (byte[] content : List.of(
                (Base64.getEncoder().encodeToString(key) + "\n").getBytes(UTF_8),
                ("\uFEFF\"" + Base64.getMimeEncoder().encodeToString(key) + "\"\r\n").getBytes(UTF_8),
                ("\uFEFF" + Base64.getEncoder().encodeToString(key) + "\r\n").getBytes(UTF_16LE),
                HexFormat.of().withUpperCase().formatHex(key).getBytes(UTF_8))) {
            Path file = Files.write(folder.resolve("peer.key"), content);
            assertEquals(STORED_ID, Identity.load(file).peerId().toString());
        }
    }

    @Test
    void textInUtf16WithoutAByteOrderMarkIsRefusedWithItsCause() throws IOException {
        String text = Base64.getEncoder().encodeToString(Files.readAllBytes(STORED));
        assertRefused(
                text.getBytes(UTF_16LE),
                "is damaged: it is no libp2p private key in binary, and as text line 1 has a NUL");
    }

    @Test
    void anyChangedBitAndAnyCutIsNoticedAndTheFileIsLeftAlone() throws IOException {
        byte[] key = Files.readAllBytes(STORED);
        for (int i = 0; i < key.length; i++) {
            byte[] flipped = key.clone();
            flipped[i] ^= (byte) (1 << (i % 8));
            assertRefused(flipped, i < 4 ? "" : "is damaged: its private and public key do not match");
            assertRefused(Arrays.copyOf(key, i), i == 0 ? "is damaged: it is empty" : "is damaged");
        }
    }

    @Test
    void otherFilesNameTheCause() throws IOException {
        assertRefused(HexFormat.of().parseHex("08021220" + "01".repeat(32)), "SECP256K1, but a peer's own key must be");
        assertRefused(HexFormat.of().parseHex("08011220" + "01".repeat(32)), "only a public key");
        assertRefused("-----BEGIN OPENSSH PRIVATE KEY-----".getBytes(UTF_8), "no libp2p private key");
        assertMessage("no such file", assertThrows(IOException.class, () -> Identity.load(folder.resolve("none"))));
        assertMessage("directory", assertThrows(IOException.class, () -> Identity.loadOrCreate(folder)));
    }

    private void assertRefused(byte[] content, String cause) throws IOException {
        Path file = Files.write(folder.resolve("peer.key"), content);
        assertMessage(cause, assertThrows(IOException.class, () -> Identity.loadOrCreate(file)));
        assertArrayEquals(content, Files.readAllBytes(file));
    }

    private void assertMessage(String cause, IOException failure) {
        String message = failure.getMessage();
        assertTrue(message.contains(cause) && message.contains(folder.toString()), message);
    }
}
