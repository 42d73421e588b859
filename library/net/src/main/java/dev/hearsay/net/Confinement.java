package dev.hearsay.net;

import dev.hearsay.Hearsay;
import dev.hearsay.api.SeedSource;
import dev.hearsay.core.Address;
import dev.hearsay.core.membership.IpText;
import dev.hearsay.node.join.Seed;
import dev.hearsay.node.runtime.Endpoints;
import java.util.Collection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Where a member may listen, and whom it may meet. Without a key or TLS it stays on loopback, unless it is opened on
 * purpose. The builder, the starter and the agent all ask here.
 *
 * <p>What points beyond loopback is refused, never skipped: a member that fell back to loopback would start an empty
 * cluster beside its own. No name is looked up, so the verdict depends on the settings alone.
 */
public enum Confinement {
    /** The member may use any address. */
    NONE,

    /** The member listens on loopback, and meets only members that announce a loopback address. */
    LOOPBACK;

    /** Does what the key {@code none} does, unless the member has a key. */
    public static final String VARIABLE = "HEARSAY_ALLOW_UNENCRYPTED";

    private static final String REMEDIES = "Set 'encrypt' to a key from 'hearsay keygen', the same on all members."
            + " Or, to admit anyone who can reach the port, set 'encrypt' to 'none' or " + VARIABLE + "=true";

    /**
     * Decides for a member of this process.
     *
     * @param hasKeyOrTls whether the member has a keyring or a certificate
     * @param declinesKey whether its key is given as {@linkplain #isNoKey none}
     * @throws IllegalArgumentException if {@link #VARIABLE} decides, and is neither true nor false
     */
    public static Confinement of(boolean hasKeyOrTls, boolean declinesKey) {
        return hasKeyOrTls || declinesKey || isTrue(System.getenv(VARIABLE)) ? NONE : LOOPBACK;
    }

    /**
     * Returns whether the text is the word that stands in place of a key to open a member on purpose. Letter case counts,
     * because Python and Jinja print a missing secret as {@code None}.
     */
    public static boolean isNoKey(String text) {
        return text.strip().equals("none");
    }

    static boolean isTrue(@Nullable String variable) {
        return switch (variable == null ? "" : variable.strip().toLowerCase(Locale.ROOT)) {
            case "true" -> true;
            case "false", "" -> false;
            default -> throw new IllegalArgumentException(VARIABLE + " is '" + variable + "': must be true or false");
        };
    }

    /**
     * Returns the host to listen on. Null stands for a host that the user has not named.
     *
     * @throws IllegalArgumentException if this member may not use one of the two
     */
    public String bindHost(@Nullable String bind, @Nullable String advertise) {
        if (this == NONE) {
            return bind == null ? "0.0.0.0" : bind;
        }
        if (bind != null) {
            checkHost("bind address '" + bind + "'", bind);
        }
        if (advertise != null) {
            checkHost("advertise address '" + advertise + "'", advertise);
        }
        return bind != null ? bind : advertise != null ? advertise : "127.0.0.1";
    }

    /**
     * Checks the seeds of a search or a join.
     *
     * @throws IllegalArgumentException if this member may not use one of them
     */
    public void checkSeeds(Collection<String> seeds, Collection<? extends SeedSource> sources) {
        if (this == NONE) {
            return;
        }
        for (Seed seed : Seed.parse(seeds, Hearsay.DEFAULT_PORT)) {
            Seed ready = seed.readyName();
            if (!isLoopback(seed.host()) || (ready != null && !isLoopback(ready.host()))) {
                refuse("seed '" + seed.text() + "'");
            }
        }
        for (SeedSource source : sources) {
            // A source that needs a key is refused with its own message, because 'none' is no remedy there.
            if (!source.requiresEncryption()) {
                refuse("seed source " + source);
            }
        }
    }

    /**
     * Checks a name or an IP address.
     *
     * @param what names the host and its origin for a person
     * @throws IllegalArgumentException if this member may not use it
     */
    public void checkHost(String what, String host) {
        if (!isLoopback(host)) {
            refuse(what);
        }
    }

    /**
     * Checks something that can always lead to other machines, such as discovery.
     *
     * @throws IllegalArgumentException if this member stays on loopback
     */
    public void refuse(String what) {
        if (this == LOOPBACK) {
            throw new IllegalArgumentException(refusal(what));
        }
    }

    static String refusal(String what) {
        return what + " is refused: without a key or TLS, a member stays on loopback. " + REMEDIES;
    }

    /** Returns whether this member may list a member at that address, or send there. */
    boolean allows(Address address) {
        return this == NONE || isLoopback(address.host());
    }

    private static boolean isLoopback(String host) {
        boolean brackets = host.startsWith("[") && host.endsWith("]");
        byte[] ip = IpText.parse(brackets ? host.substring(1, host.length() - 1) : host);
        return ip == null
                ? host.equalsIgnoreCase("localhost")
                : Endpoints.toIp(ip).isLoopbackAddress();
    }
}
