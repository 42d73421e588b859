package dev.hearsay.net.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.io.ByteArrayOutputStream;
import java.net.ProtocolException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the status and the start of the body of one HTTP/1 response (RFC 9112).
 *
 * <p>No library fits. The JDK's client refuses a {@code Host} header. A dependency on {@code netty-codec-http}
 * would replace that of an application on Netty 4.1, and then fail with a {@link NoSuchMethodError}.
 */
final class HttpResponseParser {
    /** Reading ends here. It is more than the output needs, so that a server does not log a broken pipe for each ordinary page. */
    static final int MAX_BYTES = 256 << 10;

    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.\\d +(([1-9]\\d\\d)( .*)?)", Pattern.DOTALL);
    private static final long UNTIL_CLOSE = -1;

    private enum Expecting {
        STATUS,
        HEADER,
        CHUNK_SIZE,
        CONTENT,
        NOTHING
    }

    private final boolean headRequest;
    private final ByteArrayOutputStream line = new ByteArrayOutputStream();
    private final Output body = new Output();
    private Expecting expecting = Expecting.STATUS;
    private int budget = MAX_BYTES;
    private int code;
    private String status = "";
    private String location = "";
    private boolean chunked;

    /** Bytes left in the body, or in its current chunk. */
    private long remaining;

    HttpResponseParser(boolean headRequest) {
        this.headRequest = headRequest;
    }

    /** Takes the next bytes, and returns whether no more are needed. */
    boolean read(ByteBuf received) throws ProtocolException {
        ByteBuf bytes = received.readSlice(Math.min(budget, received.readableBytes()));
        budget -= bytes.readableBytes();
        while (bytes.isReadable() && expecting != Expecting.NOTHING) {
            if (expecting == Expecting.CONTENT) {
                onContent(bytes);
            } else {
                onLineByte(bytes.readByte());
            }
        }
        if (budget == 0 && !hasHead()) {
            throw invalid("its headers exceed " + (MAX_BYTES >> 10) + " KiB");
        }
        return budget == 0 || expecting == Expecting.NOTHING;
    }

    private void onLineByte(byte next) throws ProtocolException {
        if (next != '\n') {
            line.write(next);
            return;
        }
        String text = line.toString(UTF_8).stripTrailing();
        line.reset();
        if (expecting == Expecting.STATUS) {
            onStatus(text);
        } else if (expecting == Expecting.HEADER) {
            onHeader(text);
        } else if (!text.isEmpty()) {
            remaining = length(text.split(";", 2)[0], 16);
            expecting = remaining == 0 ? Expecting.NOTHING : Expecting.CONTENT;
        }
    }

    private void onStatus(String text) throws ProtocolException {
        Matcher parts = STATUS_LINE.matcher(text);
        if (!parts.matches()) {
            throw invalid("it starts with '" + text.replaceAll("\\P{Print}", "?") + "'");
        }
        status = parts.group(1);
        code = Integer.parseInt(parts.group(2));
        location = "";
        chunked = false;
        remaining = UNTIL_CLOSE;
        expecting = Expecting.HEADER;
    }

    private void onHeader(String header) throws ProtocolException {
        String text = header.toLowerCase(Locale.ROOT);
        if (text.startsWith("location:")) {
            location = header.split(":", 2)[1].strip();
        } else if (text.startsWith("content-length:")) {
            remaining = length(text.split(":", 2)[1], 10);
        } else if (text.startsWith("transfer-encoding:")) {
            chunked = text.endsWith("chunked");
        } else if (text.isEmpty()) {
            expecting = afterHead();
        }
    }

    private Expecting afterHead() {
        if (code < 200) {
            return Expecting.STATUS;
        }
        if (headRequest || code == 204 || code == 304 || (remaining == 0 && !chunked)) {
            return Expecting.NOTHING;
        }
        return chunked ? Expecting.CHUNK_SIZE : Expecting.CONTENT;
    }

    private void onContent(ByteBuf bytes) {
        int count = endsAtClose() ? bytes.readableBytes() : (int) Math.min(remaining, bytes.readableBytes());
        body.add(ByteBufUtil.getBytes(bytes.readSlice(count)));
        if (!endsAtClose()) {
            remaining -= count;
            if (remaining == 0) {
                expecting = chunked ? Expecting.CHUNK_SIZE : Expecting.NOTHING;
            }
        }
    }

    private static long length(String text, int radix) throws ProtocolException {
        String digits = text.strip();
        if (!digits.matches(radix == 16 ? "\\p{XDigit}{1,15}" : "\\d{1,18}")) {
            throw invalid("'" + digits + "' is not a length");
        }
        return Long.parseLong(digits, radix);
    }

    private static ProtocolException invalid(String why) {
        return new ProtocolException("the response is not valid HTTP: " + why);
    }

    /** Returns whether the final status and all its headers have arrived. */
    boolean hasHead() {
        return expecting != Expecting.STATUS && expecting != Expecting.HEADER;
    }

    /** Returns whether the body has no stated length. */
    boolean endsAtClose() {
        return expecting == Expecting.CONTENT && remaining == UNTIL_CLOSE;
    }

    int code() {
        return code;
    }

    /** Returns the code with its reason phrase. */
    String status() {
        return status;
    }

    /** Returns the header {@code Location}; empty if there is none. */
    String location() {
        return location;
    }

    String body() {
        return body.toString();
    }
}
