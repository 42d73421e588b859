package dev.hearsay.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.core.Message;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.core.coordinate.FixedPoint;
import dev.hearsay.seeds.RandomSeeds;
import dev.hearsay.seeds.Seeded;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class CompactAckTest {
    private static final String HEAD = "0282a75061796c6f6164";
    private static final String SEQUENCE_7 = "a55365714e6f07";

    private final PacketCodec codec = new PacketCodec(new DropCounters());

    @Test
    void theBytesAreThoseOfTheManual() {
        Coordinate place = Coordinate.of(new double[] {1, -1, 0, 0, 0, 0, 0, 0.5}, 1.5, -0.25, 0.125);
        assertEquals(
                HEAD + "da0020" + "48f2" + "6000f0000800" + "4000c000" + "0000".repeat(5) + "2000" + "fffffffffffffffe"
                        + SEQUENCE_7,
                HexFormat.of().formatHex(codec.encode(new Message.Ack(7, place, true, -2))));
    }

    @Seeded(1_000)
    void aRoundedCoordinateIsCloseAndArrivesUnchanged(RandomSeeds seeds) throws WireException {
        for (long seed : seeds) {
            Random random = new Random(seed);
            double scale = Math.pow(10, 2 - Math.floorMod(seed, 9));
            Coordinate exact = Coordinate.of(
                    random.doubles(8, -scale, scale).toArray(),
                    random.nextDouble(1.5),
                    random.nextDouble(-scale, scale),
                    random.nextDouble(scale));
            Coordinate rounded = FixedPoint.round(exact);
            for (int i = 0; i < Coordinate.DIMENSIONS; i++) {
                assertEquals(exact.at(i), rounded.at(i), scale / 32_000, "seed " + seed);
            }
            Message ack =
                    new Message.Ack((int) seed, seed % 5 == 0 ? null : rounded, true, seed % 2 * random.nextLong());
            byte[] packet = codec.encode(ack);
            assertEquals(new MemberlistSizes().packet(ack), packet.length, "seed " + seed);
            assertEquals(ack, codec.decode(packet, 0, packet.length), "seed " + seed);
        }
    }

    @Test
    void anAckWithAPayloadOfAnotherLengthCountsWithoutIt() throws WireException {
        for (int length : List.of(2, 8, 10, 23, 25, 31, 33)) {
            byte[] packet =
                    HexFormat.of().parseHex(HEAD + "da%04x".formatted(length) + "48".repeat(length) + SEQUENCE_7);
            assertEquals(new Message.Ack(7, null), codec.decode(packet, 0, packet.length));
        }
    }
}
