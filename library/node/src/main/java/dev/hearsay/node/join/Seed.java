package dev.hearsay.node.join;

import dev.hearsay.core.membership.IpText;
import dev.hearsay.node.text.HostPort;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A seed as an operator writes it: {@code host}, {@code host:port}, {@code [ipv6]:port} or {@code ipv6}, optionally after
 * {@code name/} (Serf's form for a member whose name is known; the name is not checked).
 *
 * <p>{@code ready=NAME/host} adds a DNS name that lists only the ready ones among the host's addresses: see
 * {@link ReadyNames}. The host then counts as a complete list of members.
 *
 * @param text as written
 * @param host a DNS name or an IP literal, without brackets
 * @param port 1 to 65535
 * @param whole whether a look-up must return all addresses or fail. A join needs only some
 */
public record Seed(String text, String host, int port, boolean whole) {
    /** The most seeds of one join: a guess, far above any list that people keep. */
    public static final int MAX_SEEDS = 1024;

    private static final String READY = "ready=";

    public Seed(String text, String host, int port) {
        this(text, host, port, false);
    }

    /**
     * Parses the seeds of one join, and looks nothing up. A text may have several, with commas between them.
     *
     * @throws IllegalArgumentException above {@link #MAX_SEEDS}, or naming the first malformed seed
     */
    public static List<Seed> parse(Collection<String> texts, int defaultPort) {
        if (texts.isEmpty()) {
            return List.of();
        }
        List<String> seeds = texts.stream().flatMap(Seed::split).toList();
        if (seeds.size() > MAX_SEEDS) {
            throw new IllegalArgumentException(seeds.size() + " seeds are too many: must be at most " + MAX_SEEDS);
        }
        return seeds.stream().map(text -> parse(text, defaultPort)).toList();
    }

    /**
     * Returns the names by which members compare their seeds. All sources have one name, because nothing shows whether
     * two of them list the same members.
     */
    public static List<String> names(Collection<String> texts, boolean hasSources, int defaultPort) {
        List<String> names = new ArrayList<>(hasSources ? List.of("a source") : List.of());
        for (Seed seed : parse(texts, defaultPort)) {
            names.add(seed.host().toLowerCase(Locale.ROOT) + " " + seed.port());
        }
        return names;
    }

    /** Splits a text at its commas. One without any seed stays whole, so that it is refused. */
    private static Stream<String> split(String text) {
        List<String> parts = Stream.of(text.split(",", -1))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
        return text.indexOf(',') < 0 || parts.isEmpty() ? Stream.of(text) : parts.stream();
    }

    /**
     * Parses a seed, and looks nothing up.
     *
     * @throws IllegalArgumentException naming the seed, what is wrong with it, and the rule
     */
    public static Seed parse(String text, int defaultPort) {
        if (text.strip().regionMatches(true, 0, "exec=", 0, "exec=".length())) {
            throw bad("exec=...", "only an agent's -retry-join runs a command");
        }
        if (hasReadyName(text)) {
            checkReadyName(text);
        }
        HostPort address;
        try {
            address = HostPort.parse(text.substring(text.indexOf('/') + 1).strip(), -1)
                    .requireHost();
        } catch (HostPort.BadPort e) {
            throw badPort(text, e.written);
        } catch (IllegalArgumentException e) {
            throw bad(text, String.valueOf(e.getMessage()));
        }
        // A zone ("%eth0") means something on this machine only, and no message has room for it.
        if (address.host().indexOf(':') >= 0 && IpText.parse(address.host()) == null) {
            throw bad(text, "'" + address.host() + "' is not an IPv6 address");
        }
        if (address.port() == 0) {
            throw badPort(text, "0");
        }
        return new Seed(text, address.host(), address.port() < 0 ? defaultPort : address.port());
    }

    /** Returns whether a seed is written as {@code ready=NAME/host}. */
    public static boolean hasReadyName(String text) {
        return text.strip().regionMatches(true, 0, READY, 0, READY.length());
    }

    private static String readyName(String text) {
        return text.substring(text.indexOf('=') + 1, Math.max(text.indexOf('/'), text.indexOf('=') + 1))
                .strip();
    }

    private static void checkReadyName(String text) {
        if (!readyName(text).matches("[\\w.-]+") || IpText.parse(readyName(text)) != null) {
            throw new IllegalArgumentException("seed '" + text
                    + "': write ready=NAME/SEED, where the DNS name NAME, without a port, lists the ready members");
        }
    }

    /** Returns the name that lists this seed's ready members, or null if the seed has none. */
    public @Nullable Seed readyName() {
        return hasReadyName(text) ? new Seed(text, readyName(text), port) : null;
    }

    /** Returns the address's bytes if the host is an IP literal, otherwise null. */
    public byte @Nullable [] literal() {
        return IpText.parse(host);
    }

    /** A seed has no address. The message is for a person. */
    public static final class Unresolved extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final boolean lookupFailed;

        /** DNS has answered that the seed has no address. */
        public Unresolved(Seed seed, String why) {
            this(seed, why, false);
        }

        private Unresolved(Seed seed, String why, boolean lookupFailed) {
            super("cannot resolve '" + seed.host() + "': " + why, null, false, false);
            this.lookupFailed = lookupFailed;
        }

        /** DNS has timed out or reported an error, so the seed may have an address. */
        public static Unresolved lookupFailed(Seed seed, String why) {
            return new Unresolved(seed, why, true);
        }

        public boolean isLookupFailure() {
            return lookupFailed;
        }
    }

    private static IllegalArgumentException badPort(String text, String port) {
        return bad(text, "port '" + port + "' is out of range: must be 1 to 65535");
    }

    private static IllegalArgumentException bad(String text, String what) {
        return new IllegalArgumentException(
                "seed '" + text + "': " + what + "; a seed is host, host:port, [ipv6]:port or ipv6");
    }
}
