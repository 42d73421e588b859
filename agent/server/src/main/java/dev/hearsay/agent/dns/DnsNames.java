package dev.hearsay.agent.dns;

import io.netty.buffer.ByteBufUtil;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Domain names as text, with the final dot. */
final class DnsNames {
    static final String ROOT = ".";

    static final int MAX_NAME_BYTES = 255;
    static final int MAX_LABEL_BYTES = 63;
    private static final Pattern HOST_CHARACTERS = Pattern.compile("[a-z0-9_.-]+");

    private DnsNames() {}

    /** Returns the name in lower case, with the final dot. */
    static String canonical(String name) {
        return name.toLowerCase(Locale.ROOT) + (name.endsWith(".") ? "" : ".");
    }

    /** Returns the labels from left to right. The root has none. */
    static List<String> labels(String name) {
        return name.equals(ROOT)
                ? List.of()
                : List.of(name.substring(0, name.length() - 1).split("\\.", -1));
    }

    /** Returns whether a message can carry the name (RFC 1035, 2.3.4). */
    static boolean fits(String name) {
        return ByteBufUtil.utf8Bytes(name) < MAX_NAME_BYTES
                && labels(name).stream()
                        .allMatch(label -> !label.isEmpty() && ByteBufUtil.utf8Bytes(label) <= MAX_LABEL_BYTES);
    }

    /** Returns whether resolvers accept this canonical name for a host. */
    static boolean isHost(String name) {
        return !name.equals(ROOT) && HOST_CHARACTERS.matcher(name).matches() && fits(name);
    }
}
