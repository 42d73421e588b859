package dev.hearsay.gossipsub;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.wire.EncodedKey;
import dev.hearsay.gossipsub.wire.PublicKey;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.UnicodeText;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/**
 * A peer's Ed25519 key pair, from which its {@link PeerId} follows. Immutable.
 *
 * <p>A key file has the 68 bytes of libp2p's {@code PrivateKey} message, as go-libp2p and js-libp2p write it. The same
 * bytes in base64, as in Kubo's configuration, or in hexadecimal are read too. The file is not encrypted.
 */
public final class Identity {
    private static final int KEY_BYTES = 32;
    /** Enough to recognize any other kind of key, also as text in UTF-16. */
    private static final int MAX_FILE_BYTES = 64 * 1024;

    private final byte[] seed;
    private final byte[] publicKey = new byte[KEY_BYTES];
    private final PeerId peerId;

    private Identity(byte[] seed) {
        this.seed = seed;
        Ed25519.generatePublicKey(seed, 0, publicKey, 0);
        peerId = PublicKey.peerIdOf(new EncodedKey(EncodedKey.Type.ED25519, Bytes.of(publicKey)).encode());
    }

    /** Makes a new, random identity. */
    public static Identity generate() {
        byte[] seed = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(seed);
        return new Identity(seed);
    }

    /**
     * Returns the identity with that private key.
     *
     * @throws IllegalArgumentException unless the seed has 32 bytes
     */
    public static Identity fromSeed(byte[] seed) {
        if (seed.length != KEY_BYTES) {
            throw new IllegalArgumentException("a seed must have " + KEY_BYTES + " bytes, not " + seed.length);
        }
        return new Identity(seed.clone());
    }

    /**
     * Reads a key file.
     *
     * @throws IOException if it is missing, unreadable or damaged; the message names the file and the cause
     */
    public static Identity load(Path file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_FILE_BYTES);
        } catch (IOException e) {
            throw new IOException("cannot read the key file " + file + ": " + FileErrors.reason(e, "no such file"), e);
        }
        EncodedKey key;
        try {
            key = EncodedKey.decode(Bytes.adopt(binary(content)));
        } catch (CharConversionException e) {
            throw damaged(file, "it is no libp2p private key in binary, and as text " + e.getMessage());
        } catch (IOException | IllegalArgumentException e) {
            throw damaged(
                    file,
                    content.length == 0 ? "it is empty" : "its " + content.length + " bytes are no libp2p private key");
        }
        if (key.type() != EncodedKey.Type.ED25519) {
            throw new IOException("the key file " + file + " has a key of the kind " + key.type()
                    + ", but a peer's own key must be Ed25519. Name a new file to get one");
        }
        byte[] pair = key.data().toArray();
        // Early versions of go-libp2p wrote the public key twice.
        if (pair.length != 2 * KEY_BYTES && pair.length != 3 * KEY_BYTES) {
            throw damaged(file, pair.length == KEY_BYTES ? "it has only a public key" : "its key has the wrong length");
        }
        Identity identity = new Identity(Arrays.copyOf(pair, KEY_BYTES));
        for (int at = KEY_BYTES; at < pair.length; at += KEY_BYTES) {
            if (!Arrays.equals(pair, at, at + KEY_BYTES, identity.publicKey, 0, KEY_BYTES)) {
                throw damaged(file, "its private and public key do not match");
            }
        }
        return identity;
    }

    /**
     * Reads a key file, or creates it and its folders if it does not exist. Only its owner may read a new file. An
     * existing file is never replaced, and processes that start together get the same identity.
     *
     * @throws IOException if it cannot be created or read; the message names the file and the cause
     */
    public static Identity loadOrCreate(Path file) throws IOException {
        if (Files.notExists(file)) {
            try {
                generate().create(file);
            } catch (IOException e) {
                String reason = FileErrors.reason(e, "its folder does not exist");
                throw new IOException("cannot create the key file " + file + ": " + reason, e);
            }
        }
        return load(file);
    }

    /** Returns the id under which others know this peer. */
    public PeerId peerId() {
        return peerId;
    }

    /**
     * Returns the Ed25519 signature of the data, 64 bytes. Begin the data with a prefix of your own: a signature over
     * bytes that a stranger chose can be used to pose as this peer.
     */
    public byte[] sign(byte[] data) {
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        Ed25519.sign(seed, 0, publicKey, 0, data, 0, data.length, signature, 0);
        return signature;
    }

    /** Returns the peer id, and nothing secret. */
    @Override
    public String toString() {
        return peerId.toString();
    }

    private void create(Path file) throws IOException {
        Path folder = file.toAbsolutePath().resolveSibling("");
        if (Files.notExists(folder, LinkOption.NOFOLLOW_LINKS)) {
            Files.createDirectories(folder);
        }
        byte[] pair =
                ByteBuffer.allocate(2 * KEY_BYTES).put(seed).put(publicKey).array();
        // The folder of a link's target is not created: it may be a volume that has the key and is not mounted yet.
        Path target = AtomicFile.followLinks(file.toAbsolutePath());
        Path draft = Files.createTempFile(target.resolveSibling(""), ".hearsay-", ".partial");
        try {
            Files.write(
                    draft,
                    new EncodedKey(EncodedKey.Type.ED25519, Bytes.adopt(pair))
                            .encode()
                            .toArray());
            try (FileChannel channel = FileChannel.open(draft, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            publish(draft, target);
        } catch (FileAlreadyExistsException ignored) {
            // Another process was first, and its key counts.
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Unlike a rename, a link cannot replace a file that has appeared meanwhile. */
    private static void publish(Path draft, Path file) throws IOException {
        try {
            Files.createLink(file, draft);
        } catch (UnsupportedOperationException | FileSystemException e) {
            Files.move(draft, file);
        }
    }

    /** Decodes base64 or hexadecimal. Quotes and line ends are ignored. */
    private static byte[] binary(byte[] content) throws CharConversionException {
        if (content.length > 0 && content[0] == 0x08) {
            return content;
        }
        String text = UnicodeText.decode(content).replaceAll("[\\h\\v\"]", "");
        return text.startsWith("08")
                ? HexFormat.of().parseHex(text)
                : Base64.getDecoder().decode(text);
    }

    private static IOException damaged(Path file, String cause) {
        return new IOException("the key file " + file + " is damaged: " + cause
                + ". Restore it from a backup, or delete it to get a new peer id");
    }
}
