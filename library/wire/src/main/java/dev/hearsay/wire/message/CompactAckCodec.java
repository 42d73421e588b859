package dev.hearsay.wire.message;

import dev.hearsay.core.Message;
import dev.hearsay.core.coordinate.Coordinate;
import dev.hearsay.core.coordinate.FixedPoint;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.WireException;
import dev.hearsay.wire.msgpack.RawReader;
import dev.hearsay.wire.msgpack.RawWriter;

/**
 * The payload of a compact ack. Its length tells which parts are there. The numbers of the coordinate are {@link FixedPoint}.
 *
 * <pre>
 *   0x48 | [exponent (1) | error (2) | adjustment (2) | height (2) | point (8 × 2)] | [sum of shared state (8)]
 * </pre>
 */
public final class CompactAckCodec {
    /** The first byte, where Serf has the version of its payload. */
    static final int MARK = 0x48;

    private static final int COORDINATE = 1 + (3 + Coordinate.DIMENSIONS) * Short.BYTES;

    private CompactAckCodec() {}

    /** Bytes that {@link #write} writes. */
    public static int size(Message.Ack ack) {
        return 1 + (ack.coordinate() == null ? 0 : COORDINATE) + (ack.stateSum() == 0 ? 0 : Long.BYTES);
    }

    static void write(Message.Ack ack, RawWriter out) {
        out.octet(MARK);
        Coordinate coordinate = ack.coordinate();
        if (coordinate != null) {
            FixedPoint lengths = FixedPoint.forLengths(coordinate);
            out.octet(lengths.exponent());
            out.u16(FixedPoint.ERROR.count(coordinate.error()));
            out.u16(lengths.count(coordinate.adjustment()));
            out.u16(lengths.count(coordinate.height()));
            for (int i = 0; i < Coordinate.DIMENSIONS; i++) {
                out.u16(lengths.count(coordinate.at(i)));
            }
        }
        if (ack.stateSum() != 0) {
            out.fixed(ack.stateSum(), Long.BYTES);
        }
    }

    /** Decodes the payload in those bytes, which begin with the mark. */
    static Message.Ack read(int sequence, byte[] source, int from, int to) throws WireException {
        boolean located = to - from > COORDINATE;
        int rest = to - from - 1 - (located ? COORDINATE : 0);
        if (rest != 0 && rest != Long.BYTES) {
            throw new WireException(DropReason.BAD_RECORD, "no compact ack has a payload of " + (to - from) + " bytes");
        }
        long sum = rest == 0 ? 0 : RawReader.unsigned(source, to - rest, rest);
        return new Message.Ack(sequence, located ? coordinate(source, from + 1) : null, true, sum);
    }

    private static Coordinate coordinate(byte[] source, int at) {
        FixedPoint lengths = new FixedPoint(source[at]);
        double[] vector = new double[Coordinate.DIMENSIONS];
        for (int i = 0; i < vector.length; i++) {
            vector[i] = lengths.value(count(source, at, 3 + i));
        }
        return Coordinate.of(
                vector,
                FixedPoint.ERROR.value(count(source, at, 0)),
                lengths.value(count(source, at, 1)),
                lengths.value(count(source, at, 2)));
    }

    private static int count(byte[] source, int coordinateAt, int index) {
        return (short) RawReader.unsigned(source, coordinateAt + 1 + index * Short.BYTES, Short.BYTES);
    }
}
