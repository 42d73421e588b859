package dev.hearsay.api.service;

import dev.hearsay.core.Bytes;
import java.net.URI;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads URLs as people and servers write them. */
final class Urls {
    /** The scheme with its slashes, the user up to the last {@code @}, the host, the path with the query, and the fragment. */
    private static final Pattern PARTS =
            Pattern.compile("(?:((?:[\\w+.-]+:)?//)(?:([^/?#]*)@)?([^/?#]*))?([^#]*)(?:#(.*))?", Pattern.DOTALL);

    private static final String ILLEGAL = "[\\p{Z}\"<>\\\\^`{|}#]|%(?!\\p{XDigit}{2})";
    private static final Pattern IN_USER = Pattern.compile(ILLEGAL + "|[@\\[\\]]");
    private static final Pattern IN_PATH = Pattern.compile(ILLEGAL + "|[\\[\\]]");
    private static final Pattern IN_QUERY = Pattern.compile(ILLEGAL);
    private static final HexFormat ESCAPES = HexFormat.of().withPrefix("%").withUpperCase();

    private Urls() {}

    /** Escapes only what {@link URI} refuses, so a valid URL stays as it is. It may be relative. */
    static URI parse(String url) {
        Matcher parts = PARTS.matcher(url);
        if (!parts.matches()) {
            throw new AssertionError("every text matches");
        }
        StringBuilder valid = new StringBuilder();
        if (parts.group(1) != null) {
            String user = parts.group(2) == null ? "" : escape(IN_USER, parts.group(2)) + "@";
            valid.append(parts.group(1)).append(user).append(parts.group(3));
        }
        String[] target = parts.group(4).split("\\?", 2);
        valid.append(escape(IN_PATH, target[0]));
        if (target.length == 2) {
            valid.append('?').append(escape(IN_QUERY, target[1]));
        }
        if (parts.group(5) != null) {
            valid.append('#').append(escape(IN_QUERY, parts.group(5)));
        }
        return URI.create(valid.toString());
    }

    private static String escape(Pattern illegal, String text) {
        return illegal.matcher(text)
                .replaceAll(found -> ESCAPES.formatHex(Bytes.of(found.group()).toArray()));
    }
}
