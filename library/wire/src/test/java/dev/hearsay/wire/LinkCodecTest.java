package dev.hearsay.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LinkCodecTest {
    private static final WireConfig KEYED = WireConfig.PLAIN.toBuilder()
            .keyring(Keyring.of(GossipKey.of(new byte[16])))
            .build();
    private static final byte[] SECRET = "a secret".getBytes(UTF_8);

    private WireConfig sending = KEYED;
    private WireConfig receiving = KEYED;
    private LinkCodec opener;
    private LinkCodec acceptor;

    @BeforeEach
    void connect() throws WireException {
        opener = new LinkCodec(() -> sending, true);
        acceptor = new LinkCodec(() -> receiving, false);
        feed(acceptor, opener.greeting());
        feed(opener, acceptor.greeting());
    }

    private byte[] seal(byte[] chunk) {
        ByteBuffer record = ByteBuffer.allocate(LinkCodec.HEADER_BYTES + 4 + chunk.length + LinkCodec.TRAILER_BYTES);
        record.position(LinkCodec.HEADER_BYTES).putInt(chunk.length).put(chunk).clear();
        return Arrays.copyOf(record.array(), opener.seal(record));
    }

    private static List<ByteBuffer> feed(LinkCodec codec, byte[] bytes) throws WireException {
        List<ByteBuffer> chunks = new ArrayList<>();
        codec.feed(
                ByteBuffer.wrap(bytes),
                chunk -> chunks.add(
                        ByteBuffer.allocate(chunk.remaining()).put(chunk).flip()));
        return chunks;
    }

    private static void refuses(LinkCodec codec, byte[] record, DropReason reason) {
        assertEquals(
                reason,
                assertThrows(WireException.class, () -> feed(codec, record)).reason());
    }

    @Seeded(100)
    void chunksSurviveAnyCutsWhileEncryptionIsTurnedOnAndOff(RandomSeeds seeds) throws WireException {
        receiving = KEYED.toBuilder().verifyIncoming(false).build();
        for (long seed : seeds) {
            Random random = new Random(seed);
            List<ByteBuffer> sent = new ArrayList<>();
            ByteBuffer stream = ByteBuffer.allocate(1 << 20);
            for (int i = 0; i < 8; i++) {
                byte[] chunk = new byte[random.nextInt(1 << random.nextInt(17))];
                random.nextBytes(chunk);
                sending = KEYED.toBuilder().verifyOutgoing(random.nextBoolean()).build();
                sent.add(ByteBuffer.wrap(chunk));
                stream.put(seal(chunk));
            }
            List<ByteBuffer> got = new ArrayList<>();
            stream.flip();
            while (stream.hasRemaining()) {
                byte[] piece = new byte[Math.min(stream.remaining(), random.nextInt(1 << random.nextInt(14)))];
                stream.get(piece);
                got.addAll(feed(acceptor, piece));
            }
            assertEquals(sent, got, "seed " + seed);
        }
    }

    @Test
    void chunksOfOneRecordInDirectMemoryArriveHoweverLittleOfEachIsRead() throws WireException {
        for (WireConfig config : List.of(KEYED, WireConfig.PLAIN)) {
            sending = config;
            receiving = config;
            List<Integer> sizes = List.of(3, 0, 60 << 10, 1);
            ByteBuffer record = ByteBuffer.allocateDirect(LinkCodec.MAX_CONTENT_BYTES);
            record.position(LinkCodec.HEADER_BYTES);
            sizes.forEach(size -> record.putInt(size).put(new byte[size]));
            record.limit(record.position() + LinkCodec.TRAILER_BYTES).rewind();
            List<Integer> got = new ArrayList<>();
            acceptor.feed(record.slice(0, opener.seal(record)), chunk -> got.add(chunk.remaining()));
            assertEquals(sizes, got);
        }
    }

    @Test
    void aRecordFitsOnlyItsOwnLinkDirectionAndPlace() throws WireException {
        byte[] first = seal(SECRET);
        assertFalse(new String(first, UTF_8).contains("secret"));
        assertEquals(List.of(ByteBuffer.wrap(SECRET)), feed(acceptor, first));
        refuses(acceptor, first, DropReason.NOT_DECRYPTED);
        refuses(opener, first, DropReason.NOT_DECRYPTED);
        LinkCodec another = new LinkCodec(() -> KEYED, false);
        feed(another, opener.greeting());
        refuses(another, first, DropReason.NOT_DECRYPTED);
        connect();
        seal(SECRET);
        refuses(acceptor, seal(SECRET), DropReason.NOT_DECRYPTED);
    }

    @Test
    void aRemovedKeyAndAMissingOneAreRefused() throws WireException {
        feed(acceptor, seal(SECRET));
        receiving = KEYED.toBuilder()
                .keyring(Keyring.of(GossipKey.of(new byte[24])))
                .build();
        refuses(acceptor, seal(SECRET), DropReason.NOT_DECRYPTED);
        connect();
        sending = WireConfig.PLAIN;
        refuses(acceptor, seal(SECRET), DropReason.NOT_ENCRYPTED);
        connect();
        sending = KEYED;
        receiving = WireConfig.PLAIN;
        refuses(acceptor, seal(SECRET), DropReason.ENCRYPTED);
    }

    @Test
    void noFlippedBitGetsThrough() throws WireException {
        int bits = 8 * seal(SECRET).length;
        for (int bit = 0; bit < bits; bit++) {
            connect();
            byte[] damaged = Arrays.copyOf(seal(SECRET), 2 * LinkCodec.MAX_CONTENT_BYTES);
            damaged[bit / 8] ^= (byte) (1 << (bit % 8));
            List<ByteBuffer> chunks = new ArrayList<>();
            assertThrows(WireException.class, () -> acceptor.feed(ByteBuffer.wrap(damaged), chunks::add));
            assertEquals(List.of(), chunks, "bit " + bit);
        }
    }
}
