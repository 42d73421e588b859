package dev.hearsay.node.state;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * The text that names the versions of a register that were read: a letter for the format, then the ids of their writes in Base64 for URLs.
 * An id covers the register's name, so a context means nothing to another register.
 */
public final class RegisterContext {
    private static final String FORMAT = "r";

    /** The context of a register without values. */
    public static final String EMPTY = FORMAT;

    private RegisterContext() {}

    static String encode(Collection<Long> ids) {
        ByteBuffer bytes = ByteBuffer.allocate(ids.size() * Long.BYTES);
        ids.forEach(bytes::putLong);
        return FORMAT + Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /**
     * Returns the ids in a context.
     *
     * @throws IllegalArgumentException if the text is no context
     */
    public static Set<Long> decode(String context) {
        // Eight bytes take 10 2/3 characters.
        int bytes = (context.length() - FORMAT.length()) * 3 / 4;
        if (!context.matches(FORMAT + "[A-Za-z0-9_-]*") || bytes % Long.BYTES != 0 || context.length() % 4 == 2) {
            throw new IllegalArgumentException(
                    "the context is damaged: must be the unchanged text that a read of the register has returned");
        }
        ByteBuffer in = ByteBuffer.wrap(Base64.getUrlDecoder().decode(context.substring(FORMAT.length())));
        Set<Long> ids = new LinkedHashSet<>();
        while (in.hasRemaining()) {
            ids.add(in.getLong());
        }
        return ids;
    }
}
