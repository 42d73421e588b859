package dev.hearsay.spring;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An address in a property: {@code host}, {@code host:port}, {@code [ipv6]:port} or {@code ipv6}. */
record HostPort(String host, int port) {
    private static final Pattern FORM = Pattern.compile("(?:\\[([^]]+)]|(?!\\d+$)([\\w.-]+))(?::(\\d{1,9}))?");
    private static final Pattern IPV6 = Pattern.compile("(\\p{XDigit}*:){2,8}[\\p{XDigit}.]*");

    static HostPort parse(String text, int defaultPort) {
        if (IPV6.matcher(text).matches()) {
            return new HostPort(text, defaultPort);
        }
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not an address. Write host, host:port or [ipv6]:port");
        }
        return new HostPort(
                parts.group(1) != null ? parts.group(1) : parts.group(2),
                parts.group(3) != null ? Integer.parseInt(parts.group(3)) : defaultPort);
    }
}
