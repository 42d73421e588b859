package dev.hearsay;

import static java.util.Objects.requireNonNull;

import dev.hearsay.net.tls.Credentials;
import dev.hearsay.net.tls.NamePatterns;
import dev.hearsay.net.tls.OwnCertificate;
import dev.hearsay.net.tls.PeerRules;
import dev.hearsay.net.tls.Source;
import dev.hearsay.net.tls.Sources;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The certificates with which members authenticate each other. Immutable.
 *
 * <pre>{@code
 * TlsConfig tls = TlsConfig.pem(Path.of("tls.crt"), Path.of("tls.key"), Path.of("ca.crt")).withPeers("*.orders.shop.svc");
 * }</pre>
 *
 * <p>A member reads the sources at its start, which fails if one is unusable, and then every 5 s on a thread of its own. If
 * one becomes unusable, the member keeps its last content and reports a condition.
 */
public final class TlsConfig {
    private final Source<OwnCertificate> own;
    private final PeerRules peers;

    private TlsConfig(Source<OwnCertificate> own, PeerRules peers) {
        this.own = own;
        this.peers = peers;
    }

    /**
     * Reads PEM files.
     *
     * @param certificate the member's certificate, and then any intermediate ones
     * @param key its unencrypted key, in PKCS#1, PKCS#8 or SEC1. It may be the same file
     * @param authorities the certificates of one or more CAs
     */
    public static TlsConfig pem(Path certificate, Path key, Path authorities) {
        return pem(certificate, key, authorities, "");
    }

    /**
     * Reads a certificate and its key in PEM, and the CAs from a PKCS#12 trust store.
     *
     * @param password of the trust store
     */
    public static TlsConfig pem(Path certificate, Path key, Path authorities, String password) {
        requireNonNull(password, "password is null");
        return new TlsConfig(
                Sources.pem(requireNonNull(certificate, "certificate is null"), requireNonNull(key, "key is null")),
                PeerRules.of(Sources.authorities(requireNonNull(authorities, "authorities is null"), password)));
    }

    /**
     * Reads a PKCS#12 file that has exactly one key.
     *
     * @param authorities a PEM file, or a PKCS#12 trust store with the same password
     */
    public static TlsConfig pkcs12(Path store, String password, Path authorities) {
        return new TlsConfig(
                Sources.pkcs12(requireNonNull(store, "store is null"), requireNonNull(password, "password is null")),
                PeerRules.of(Sources.authorities(requireNonNull(authorities, "authorities is null"), password)));
    }

    /**
     * Asks the application, which should answer at once.
     *
     * @param name what error messages call this source
     * @param key gives the current key and its chain
     * @param authorities gives the current trust store
     */
    public static TlsConfig from(String name, Callable<KeyStore.PrivateKeyEntry> key, Callable<KeyStore> authorities) {
        requireNonNull(name, "name is null");
        requireNonNull(key, "key is null");
        requireNonNull(authorities, "authorities is null");
        return new TlsConfig(
                new Source<>(name, () -> OwnCertificate.of(key.call())),
                PeerRules.of(new Source<>(name, () -> Sources.trusted(authorities.call()))));
    }

    /**
     * Returns a copy that admits certificates with one of these DNS, URI or IP names. It is required, because a CA signs
     * many workloads, and must cover the member's own certificate. A {@code *} stands for part of a DNS label or of a
     * URI's segment, or for all of it. One string may have several patterns, with commas between them. OpenSSL's
     * prefixes, such as {@code DNS:}, networks and SHA-256 fingerprints are accepted too.
     *
     * @throws IllegalArgumentException if a pattern is empty or has a blank
     */
    public TlsConfig withPeers(String... patterns) {
        NamePatterns allowed = NamePatterns.ofPeers(List.of(requireNonNull(patterns, "patterns is null")));
        return new TlsConfig(own, new PeerRules(peers.authorities(), allowed, peers.denied(), peers.memberName()));
    }

    /**
     * Returns a copy that binds members' names to certificates. A peer then sends and receives requests and votes only as
     * the member that its certificate names.
     *
     * @param template such as <code>{member}.orders.shop.svc</code>. Letter case counts
     * @throws IllegalArgumentException if it lacks <code>{member}</code>
     */
    public TlsConfig withMemberName(String template) {
        if (!requireNonNull(template, "template is null").contains(PeerRules.MEMBER)) {
            throw new IllegalArgumentException(
                    "the TLS name is '" + template + "': must contain {member}, as in {member}.orders.shop.svc");
        }
        return new TlsConfig(own, new PeerRules(peers.authorities(), peers.allowed(), peers.denied(), template));
    }

    /**
     * Returns a copy that shuts out the certificates that this file lists, and closes their connections. Its lines have
     * names or SHA-256 fingerprints, as in {@link #withPeers}. A wrong line prevents the start. In a running member it
     * raises a condition, and until it is corrected, entries can be added but not removed.
     */
    public TlsConfig withDenyFile(Path file) {
        return new TlsConfig(
                own,
                new PeerRules(
                        peers.authorities(),
                        peers.allowed(),
                        Sources.patterns(requireNonNull(file, "file is null")),
                        peers.memberName()));
    }

    /**
     * Reads and checks the sources as the start of that member would. Blocks; any thread.
     *
     * @return the wrong entries of the peers, which do not prevent a start
     * @throws HearsayException with the file and the cause, if the member would not start
     * @throws IllegalArgumentException if no peers are set
     */
    public List<String> validate(String member) {
        return load(requireNonNull(member, "member is null")).mistakes();
    }

    Credentials load(String member) {
        if (peers.allowed() == null) {
            throw new IllegalArgumentException(
                    "TLS has no peers: name the certificates that may join, as in *.orders.shop.svc");
        }
        try {
            return Credentials.ofMember(own, peers, member);
        } catch (CertificateException e) {
            throw new HearsayException("cannot use " + e.getMessage(), e);
        }
    }
}
