package dev.hearsay.net.tls;

import java.security.cert.X509Certificate;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which certificates of peers count.
 *
 * @param allowed null for any name
 * @param memberName the template of a member's name in its certificate; empty if names are not bound
 */
public record PeerRules(
        Source<List<X509Certificate>> authorities,
        @Nullable NamePatterns allowed,
        Source<NamePatterns> denied,
        String memberName) {
    /** The placeholder in {@link #memberName}. */
    public static final String MEMBER = "{member}";

    /** Admits whatever these CAs have signed. */
    public static PeerRules of(Source<List<X509Certificate>> authorities) {
        return new PeerRules(authorities, null, new Source<>("", () -> NamePatterns.NONE), "");
    }

    boolean names(X509Certificate certificate, String member) {
        return memberName.isEmpty() || NamePatterns.names(certificate).contains(memberName.replace(MEMBER, member));
    }
}
