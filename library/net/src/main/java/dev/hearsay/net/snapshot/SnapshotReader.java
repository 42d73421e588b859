package dev.hearsay.net.snapshot;

import dev.hearsay.core.Address;
import dev.hearsay.net.snapshot.SnapshotContent.Known;
import io.netty.util.NetUtil;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot, line by line (Serf's {@code Snapshotter.replay}):
 *
 * <pre>
 *   alive: NAME IP:PORT      the last space divides, as names may contain some
 *   not-alive: NAME
 *   # failed: NAME           it has failed, unless one of the two lines above follows for that name. Right after its
 *                            not-alive line, it keeps the address that it had
 *   clock: N                 event-clock: N, query-clock: N: the last one counts
 *   leave                    forget everything above, unless told to rejoin all the same
 *   # anything               and "coordinate: ..." or "# in doubt: ...", which old releases wrote: nothing
 * </pre>
 *
 * <p>A line that is damaged costs that line. So does the last one if it does not end: half an address may look like a whole
 * one. Whatever the bytes, memory is bounded by the two constants, and nothing is thrown but what the stream throws.
 */
final class SnapshotReader {
    /** Most members remembered; the lines of more are ignored. A node finds its cluster through any of them. */
    static final int MAX_NAMES = 1 << 16;

    /** Longest line, in bytes; a longer one is ignored. Names have at most 255 bytes, but Serf writes any. */
    static final int MAX_LINE_BYTES = 4096;

    /** Longest name that is written, in bytes of UTF-8, so that its line can be read again. */
    static final int MAX_NAME_BYTES = MAX_LINE_BYTES - 64;

    /** Serf takes this line for a comment. */
    static final String FAILED = "# failed: ";

    private static final String ALIVE = "alive: ";
    private static final String NOT_ALIVE = "not-alive: ";
    private static final String CLOCK = "clock: ";
    private static final String EVENT_CLOCK = "event-clock: ";
    private static final String QUERY_CLOCK = "query-clock: ";

    private static final int MAX_BYTES_TO_RECOGNISE = 1 << 20;
    private static final Pattern KNOWN_LINE =
            Pattern.compile("^((not-)?alive: .|((event|query)-)?clock: [0-9]|coordinate: |leave$)", Pattern.MULTILINE);

    private final boolean rejoinAfterLeave;
    private final ObjLongConsumer<String> onIgnored;

    private final CharsetDecoder text = StandardCharsets.UTF_8.newDecoder();
    private final Map<String, Address> alive = new LinkedHashMap<>();
    private final Map<String, Optional<Address>> failed = new LinkedHashMap<>();

    /** The member of the last {@code not-alive} line, if it had an address. */
    private @Nullable Known gone;

    private boolean leftOthers;
    private long clock;
    private long eventClock;
    private long queryClock;
    private long ignored;
    private boolean torn;
    private long number;

    private SnapshotReader(boolean rejoinAfterLeave, ObjLongConsumer<String> onIgnored) {
        this.rejoinAfterLeave = rejoinAfterLeave;
        this.onIgnored = onIgnored;
    }

    /**
     * Reads everything to the end; does not close the stream.
     *
     * @param onIgnored told of each line that is ignored: why, and its number, 1 or more
     * @throws IOException if the stream does
     */
    static SnapshotContent read(InputStream in, boolean rejoinAfterLeave, ObjLongConsumer<String> onIgnored)
            throws IOException {
        SnapshotReader reader = new SnapshotReader(rejoinAfterLeave, onIgnored);
        reader.lines(in);
        List<Known> known = new ArrayList<>();
        reader.alive.forEach((name, address) -> known.add(new Known(name, address)));
        return new SnapshotContent(
                known,
                reader.failed,
                reader.leftOthers,
                reader.clock,
                reader.eventClock,
                reader.queryClock,
                reader.ignored,
                reader.torn);
    }

    /**
     * Returns whether this is a snapshot, however damaged, and not another program's file. It is if it has a snapshot's
     * line, or at most the start of one and zeros, as a power cut leaves them.
     *
     * @throws IOException if the stream does
     */
    static boolean isSnapshot(InputStream in) throws IOException {
        String text = new String(in.readNBytes(MAX_BYTES_TO_RECOGNISE), StandardCharsets.ISO_8859_1);
        return ALIVE.startsWith(text.replace("\0", ""))
                || KNOWN_LINE.matcher(text).find();
    }

    private void lines(InputStream in) throws IOException {
        InputStream buffered = new BufferedInputStream(in);
        // One byte beyond the limit shows that the line is too long.
        byte[] line = new byte[MAX_LINE_BYTES + 1];
        int length = 0;
        for (int next = buffered.read(); next >= 0; next = buffered.read()) {
            if (next == '\n') {
                line(line, length);
                length = 0;
            } else if (length < line.length) {
                line[length++] = (byte) next;
            }
        }
        if (length > 0) {
            torn = true;
            onIgnored.accept("does not end: it was torn when the member stopped", number + 1);
        }
    }

    private void line(byte[] bytes, int length) {
        number++;
        if (length > MAX_LINE_BYTES) {
            ignore("is longer than " + MAX_LINE_BYTES + " bytes");
            return;
        }
        try {
            line(text.decode(ByteBuffer.wrap(bytes, 0, length)).toString());
        } catch (CharacterCodingException e) {
            ignore("is not valid UTF-8");
        }
    }

    private void line(String line) {
        if (line.startsWith(ALIVE)) {
            alive(line.substring(ALIVE.length()));
        } else if (line.startsWith(NOT_ALIVE)) {
            String name = line.substring(NOT_ALIVE.length());
            gone = remove(name).map(address -> new Known(name, address)).orElse(null);
        } else if (line.startsWith(FAILED)) {
            failed(line.substring(FAILED.length()));
        } else if (line.startsWith(CLOCK)) {
            clock = time(line.substring(CLOCK.length()), clock);
        } else if (line.startsWith(EVENT_CLOCK)) {
            eventClock = time(line.substring(EVENT_CLOCK.length()), eventClock);
        } else if (line.startsWith(QUERY_CLOCK)) {
            queryClock = time(line.substring(QUERY_CLOCK.length()), queryClock);
        } else if (line.equals("leave")) {
            if (!rejoinAfterLeave) {
                leftOthers |= !alive.isEmpty() || !failed.isEmpty();
                failed.clear();
                alive.clear();
                // A clock without members shows that the node was ready alone, which a leave does not change.
                clock = leftOthers ? 0 : Math.min(clock, 1);
                eventClock = 0;
                queryClock = 0;
            }
        } else if (!line.isEmpty() && !line.startsWith("#") && !line.startsWith("coordinate: ")) {
            ignore("is not recognized: " + excerpt(line));
        }
    }

    private void alive(String rest) {
        int space = rest.lastIndexOf(' ');
        if (space < 1) {
            ignore("has no name or no address: " + excerpt(rest));
            return;
        }
        Address address = address(rest.substring(space + 1));
        String name = rest.substring(0, space);
        if (address == null) {
            ignore("has no address of the form IP:PORT: " + excerpt(rest));
        } else if (alive.size() >= MAX_NAMES && !alive.containsKey(name)) {
            ignore("is one too many: more than " + MAX_NAMES + " members");
        } else {
            alive.put(name, address);
            failed.remove(name);
        }
    }

    private void failed(String name) {
        Optional<Address> before = Optional.ofNullable(gone)
                .filter(last -> last.name().equals(name))
                .map(Known::address);
        Optional<Address> address = remove(name).or(() -> before);
        if (failed.size() < MAX_NAMES) {
            failed.put(name, address);
        }
    }

    /** Forgets a member, and returns its address. */
    private Optional<Address> remove(String name) {
        Optional<Address> address =
                Optional.ofNullable(alive.remove(name)).or(() -> failed.getOrDefault(name, Optional.empty()));
        failed.remove(name);
        return address;
    }

    private long time(String digits, long before) {
        try {
            long time = Long.parseLong(digits);
            if (time >= 0 && Character.digit(digits.charAt(0), 10) >= 0) {
                return time;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        ignore("has no Lamport time: " + excerpt(digits));
        return before;
    }

    private static @Nullable Address address(String text) {
        int colon = text.lastIndexOf(':');
        if (colon < 0 || text.indexOf('%') >= 0) {
            return null;
        }
        String host = text.substring(0, colon);
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        if (bracketed != host.indexOf(':') >= 0) {
            return null;
        }
        byte[] ip = NetUtil.createByteArrayFromIpAddressString(host);
        String digits = text.substring(colon + 1);
        int port = digits.matches("[0-9]{1,5}") ? Integer.parseInt(digits) : 0;
        return ip == null || port < 1 || port > 0xFFFF ? null : Address.of(ip, port);
    }

    private void ignore(String why) {
        ignored++;
        onIgnored.accept(why, number);
    }

    /** Returns a short piece for the log, without terminal control characters. */
    private static String excerpt(String text) {
        String start = text.length() > 60 ? text.substring(0, 60) + "..." : text;
        return "'" + start.replaceAll("\\p{Cc}", "?") + "'";
    }
}
