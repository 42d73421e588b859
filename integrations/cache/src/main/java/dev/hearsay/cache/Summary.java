package dev.hearsay.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Collector}'s answer: where each instance stood, and when. All times are on the collector's clock. docs/internals/wire.md
 * has the format.
 *
 * @param epoch changes when versions and times cannot be compared with earlier ones. Never 0
 * @param punctualNanos the time of all rows that have none of their own, also of those in earlier summaries
 * @param accusers how many instances list the receiver as failed
 * @param complete whether the rows replace all earlier ones. Otherwise they are those that have changed
 * @param failed the hash codes of the names of suspect or failed instances that some instance awaits. Absent if there are
 *     none, and in releases before 0.6
 */
record Summary(
        long epoch,
        long version,
        long nowNanos,
        long punctualNanos,
        int accusers,
        boolean complete,
        List<Row> rows,
        List<Integer> failed) {
    /** @param lateNanos the time of the last report, if the next one is overdue */
    record Row(String member, Position position, @Nullable Long lateNanos) {}

    byte[] encode() {
        int most = rows.stream()
                .mapToInt(row -> 3 + row.member.getBytes(UTF_8).length + 3 * Long.BYTES)
                .sum();
        ByteBuffer out = ByteBuffer.allocate(4 * Long.BYTES + (2 + failed.size()) * Integer.BYTES + 2 + most);
        out.putLong(epoch).putLong(version).putLong(nowNanos).putLong(punctualNanos);
        out.putInt(accusers).put((byte) (complete ? 1 : 0)).putInt(rows.size());
        for (Row row : rows) {
            byte[] name = row.member.getBytes(UTF_8);
            out.putChar((char) name.length).put(name);
            out.putLong(row.position.session()).putLong(row.position.sequence());
            out.put((byte) (row.lateNanos == null ? 0 : 1));
            if (row.lateNanos != null) {
                out.putLong(row.lateNanos);
            }
        }
        if (!failed.isEmpty()) {
            out.put((byte) failed.size());
            failed.forEach(out::putInt);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /** Throws if the bytes are cut short, which fails the request. */
    static Summary decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        return new Summary(
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getInt(),
                in.get() != 0,
                readRows(in),
                in.hasRemaining() ? Heartbeat.readList(in, in::getInt) : List.of());
    }

    private static List<Row> readRows(ByteBuffer in) {
        List<Row> rows = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            byte[] name = new byte[in.getChar()];
            in.get(name);
            rows.add(new Row(
                    new String(name, UTF_8),
                    new Position(in.getLong(), in.getLong()),
                    in.get() == 0 ? null : in.getLong()));
        }
        return rows;
    }
}
