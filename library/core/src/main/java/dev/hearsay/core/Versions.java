package dev.hearsay.core;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The protocol versions a member can speak and speaks: six numbers of 0 to 255 that travel with every {@code alive}
 * (memberlist's {@code Vsn}). The delegate versions are those of the layer above, Serf.
 */
public record Versions(int protocolMin, int protocolMax, int protocol, int delegateMin, int delegateMax, int delegate) {

    /** What a Serf agent announces, and what we announce: memberlist 1 to 5 speaking 2, Serf 2 to 5 speaking 5. */
    public static final Versions SERF = new Versions(1, 5, 2, 2, 5, 5);

    /** What a program on bare memberlist announces (Alertmanager, for one): no layer above. */
    public static final Versions MEMBERLIST = new Versions(1, 5, 2, 0, 0, 0);

    /**
     * Returns whether the numbers can be true: each range in order and holding the version in use, and a protocol above
     * zero.
     *
     * <p>memberlist checks this on push/pull only, so that one {@code alive} with impossible versions makes every later
     * push/pull fail there (memberlist's "version poisoning"). We check before we believe.
     */
    public boolean plausible() {
        return protocolMin > 0
                && protocolMin <= protocol
                && protocol <= protocolMax
                && delegateMin <= delegate
                && delegate <= delegateMax;
    }

    /**
     * Returns whether members with these and the other versions can share a cluster. Both must be plausible, and each
     * one's protocol and delegate versions must lie in the other's ranges. memberlist ({@code verifyProtocol}) checks
     * all members against each other and fails the whole push/pull. Hearsay checks each member against the local one.
     */
    public boolean compatible(Versions other) {
        return plausible() && other.plausible() && other.understands(this) && understands(other);
    }

    /**
     * Returns why the two members cannot share a cluster, in memberlist's words; empty if they are {@link #compatible}.
     *
     * @param name of the member with these versions
     * @param otherName of the member with the other versions
     */
    public String objection(String name, String otherName, Versions other) {
        if (!plausible()) {
            return impossible(name);
        }
        if (!other.plausible()) {
            return other.impossible(otherName);
        }
        return understands(other) ? outside(name, other) : other.outside(otherName, this);
    }

    // Written out, because linking a record's own methods costs a new JVM dozens of generated classes.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Versions that
                && protocolMin == that.protocolMin
                && protocolMax == that.protocolMax
                && protocol == that.protocol
                && delegateMin == that.delegateMin
                && delegateMax == that.delegateMax
                && delegate == that.delegate;
    }

    @Override
    public int hashCode() {
        return Objects.hash(protocolMin, protocolMax, protocol, delegateMin, delegateMax, delegate);
    }

    private boolean understands(Versions other) {
        return protocolMin <= other.protocol
                && other.protocol <= protocolMax
                && delegateMin <= other.delegate
                && other.delegate <= delegateMax;
    }

    /** Returns which of this member's versions is outside the other's range; empty if none is. */
    private String outside(String name, Versions range) {
        if (protocol < range.protocolMin || protocol > range.protocolMax) {
            return "Node '" + name + "' protocol version (" + protocol + ") is incompatible: [" + range.protocolMin
                    + ", " + range.protocolMax + "]";
        }
        if (delegate < range.delegateMin || delegate > range.delegateMax) {
            return "Node '" + name + "' delegate protocol version (" + delegate + ") is incompatible: ["
                    + range.delegateMin + ", " + range.delegateMax + "]";
        }
        return "";
    }

    private String impossible(String name) {
        return "Node '" + name + "' announces versions that cannot be true: protocol " + protocol + " of ["
                + protocolMin + ", " + protocolMax + "], delegate " + delegate + " of [" + delegateMin + ", "
                + delegateMax + "]";
    }
}
