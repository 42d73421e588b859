package dev.hearsay.net.tls;

import dev.hearsay.core.detector.TcpPeers;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.wire.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate and the trust that are in force. Thread-safe.
 *
 * <p>Certificate, CAs and denied names are reloaded separately, so a broken key file cannot delay shutting a member out.
 * Each change makes a new context, which discards the resumable sessions.
 */
public final class Credentials {
    /** How often the owner should {@link #reload}. */
    public static final long RELOAD_SECONDS = 5;

    /** A certificate is about to expire in the last tenth of its life, but at most for this long. Renewers act earlier. */
    private static final Duration MAX_WARNING = Duration.ofDays(14);

    /** Certificate and key are often written one after the other, so they may be unusable for this many reloads. */
    private static final int GRACE_RELOADS = 2;

    private static final Logger log = LoggerFactory.getLogger(Credentials.class);

    private final Source<OwnCertificate> source;
    private final PeerRules rules;

    /** Null for a server of HTTPS, whose own certificate need not pass the rules. */
    private final @Nullable String member;

    private volatile InForce current;

    /** How many reloads in a row have found the own certificate or key unusable. */
    private int failedReloads;

    private record InForce(OwnCertificate own, Trust trust, SSLContext context) {}

    private Credentials(Source<OwnCertificate> source, PeerRules rules, @Nullable String member)
            throws CertificateException {
        this.source = source;
        this.rules = rules;
        this.member = member;
        Trust trust = trust(rules.authorities().read(), rules.denied().read());
        this.current = combine(checked(source.read(), trust), trust);
        if (!trust.denied().mistakes().isEmpty()) {
            throw new CertificateException(String.join("; ", trust.denied().mistakes()));
        }
    }

    /** Loads a member's credentials, or throws with the file and the cause if peers with the same rules would refuse them. */
    public static Credentials ofMember(Source<OwnCertificate> own, PeerRules peers, String member)
            throws CertificateException {
        return new Credentials(own, peers, member);
    }

    /** Loads a server's credentials, or throws with the file and the cause. Without CAs it trusts no client's certificate. */
    public static Credentials ofServer(Source<OwnCertificate> own, @Nullable Source<List<X509Certificate>> authorities)
            throws CertificateException {
        return new Credentials(own, PeerRules.of(authorities == null ? new Source<>("", List::of) : authorities), null);
    }

    /** Returns the context for new connections. It is another object after each change. */
    public SSLContext context() {
        return current.context();
    }

    /** Reads the sources, and reports what is unusable or about to expire as conditions of these kinds. May block. */
    public synchronized void reload(ConditionList conditions, ConditionKind unusable, ConditionKind expiring) {
        List<String> faults = new ArrayList<>();
        InForce old = current;
        Trust trust = trust(
                attempt(rules.authorities()::read, old.trust().authorities(), faults),
                attempt(rules.denied()::read, old.trust().denied(), faults)
                        .after(old.trust().denied()));
        List<String> ownFaults = new ArrayList<>();
        OwnCertificate read = attempt(source::read, old.own(), ownFaults);
        if (!read.equals(old.own()) || !trust.equals(old.trust()) || failedReloads > 0) {
            OwnCertificate own = attempt(() -> checked(read, trust), old.own(), ownFaults);
            if (!own.equals(old.own()) || !trust.equals(old.trust())) {
                current = attempt(() -> combine(own, trust), old, faults);
                log.info(
                        "reloaded TLS: {} is valid until {}; trusted CAs: {}",
                        own,
                        expiry(),
                        trust.authorities().size());
            }
        }
        failedReloads = ownFaults.isEmpty() ? 0 : failedReloads + 1;
        if (failedReloads > GRACE_RELOADS) {
            faults.addAll(ownFaults);
        }
        faults.addAll(trust.mistakes());
        if (faults.isEmpty()) {
            conditions.clear(unusable);
        } else {
            conditions.raise(
                    unusable,
                    "cannot use " + String.join("; ", faults),
                    "correct it. The other entries, or the last usable content of a file, stay in force");
        }
        reportExpiry(conditions, expiring);
    }

    private void reportExpiry(ConditionList conditions, ConditionKind kind) {
        X509Certificate first = firstToExpire();
        Duration left = Duration.between(Instant.now(), Trust.end(first));
        Duration life = Duration.between(first.getNotBefore().toInstant(), Trust.end(first));
        if (left.compareTo(MAX_WARNING) < 0 && left.toSeconds() < life.toSeconds() / 10) {
            conditions.raise(
                    kind,
                    source.name() + ": " + NamePatterns.describe(first)
                            + (left.isNegative() ? " expired at " : " expires at ") + Trust.end(first),
                    "renew it. No restart is needed");
        } else {
            conditions.clear(kind);
        }
    }

    /** Returns when the own certificate, an intermediate one or their CA expires. */
    public Instant expiry() {
        return Trust.end(firstToExpire());
    }

    private X509Certificate firstToExpire() {
        InForce now = current;
        List<X509Certificate> chain = now.trust().needed(now.own().chain());
        Optional<X509Certificate> authority = now.trust().authorities().stream()
                .filter(each -> each.getSubjectX500Principal()
                        .equals(chain.get(chain.size() - 1).getIssuerX500Principal()))
                .max(Comparator.comparing(Trust::end));
        return Stream.concat(chain.stream(), authority.stream())
                .min(Comparator.comparing(Trust::end))
                .orElseThrow();
    }

    /** Tells the doctor whom this member trusts and denies. */
    public void examine(Checkup checkup) {
        Trust trust = current.trust();
        checkup.setting("tls_deny_file", digest(trust.denied().canonical()));
        // The CAs differ on purpose while one is replaced, and a harmful difference raises tls_refused.
        checkup.tolerantSetting(
                "tls_ca",
                digest(trust.authorities().stream()
                        .map(each ->
                                HexFormat.of().formatHex(each.getPublicKey().getEncoded()))));
        trust.denied()
                .firstAddress()
                .ifPresent(
                        place -> checkup.note(
                                "deny_by_address",
                                place
                                        + " has an IP address, which denies only certificates that contain that address, and not connections from it",
                                "if the certificate lacks the address, deny its name or fingerprint. To refuse an address, use allow_cidr or a firewall"));
    }

    /** Returns a text that is equal for equal sets of entries. */
    private static String digest(Stream<String> entries) {
        List<String> sorted = entries.distinct().sorted().toList();
        byte[] hash = Sha256.of(String.join("\n", sorted).getBytes(StandardCharsets.UTF_8));
        return sorted.isEmpty()
                ? "empty"
                : sorted.size() + " listed, digest " + HexFormat.of().formatHex(hash, 0, Long.BYTES);
    }

    /** Returns the wrong entries of the TLS peers and the deny file, each with its place. */
    public List<String> mistakes() {
        return current.trust().mistakes();
    }

    /** Returns whether a member needs a certificate with its name. */
    public boolean bindsNames() {
        return !rules.memberName().isEmpty();
    }

    /** Returns whether the own certificate is valid for a host's name. */
    public boolean covers(String host) {
        String wildcard = host.replaceFirst("^[^.]+", "*");
        return NamePatterns.names(own().chain().get(0)).stream()
                .anyMatch(name -> name.equalsIgnoreCase(host) || name.equalsIgnoreCase(wildcard));
    }

    List<X509Certificate> check(List<X509Certificate> chain, boolean client) throws CertificateException {
        return current.trust().check(chain, client);
    }

    boolean names(X509Certificate certificate, String name) {
        return rules.names(certificate, name);
    }

    OwnCertificate own() {
        return current.own();
    }

    /** The JDK ignores the dates of a CA. */
    private Trust trust(List<X509Certificate> authorities, NamePatterns denied) {
        return new Trust(rules, authorities.stream().filter(Trust::isCurrent).toList(), denied);
    }

    private OwnCertificate checked(OwnCertificate own, Trust trust) throws CertificateException {
        try {
            own.checkKey();
            Trust.checkDates(trust.needed(own.chain()));
            if (member != null) {
                trust.check(own.chain(), true);
                trust.check(own.chain(), false);
                if (!rules.names(own.chain().get(0), member)) {
                    throw new CertificateException(own + " lacks this member's name, "
                            + rules.memberName().replace(PeerRules.MEMBER, member));
                }
            }
            return own;
        } catch (GeneralSecurityException e) {
            throw source.refusal(e);
        }
    }

    private InForce combine(OwnCertificate own, Trust trust) throws CertificateException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(own.managers(), new TrustManager[] {trust}, null);
            context.getClientSessionContext().setSessionCacheSize(TcpPeers.MAX_OPEN);
            context.getServerSessionContext().setSessionCacheSize(TcpPeers.MAX_OPEN);
            // A JVM's first hello takes longer than a probe may.
            SSLEngine first = context.createSSLEngine();
            first.setUseClientMode(true);
            first.beginHandshake();
            return new InForce(own, trust, context);
        } catch (GeneralSecurityException | IOException e) {
            throw source.refusal(e);
        }
    }

    private static <T> T attempt(Callable<T> next, T last, List<String> faults) {
        try {
            return next.call();
        } catch (Exception e) {
            faults.add(String.valueOf(e.getMessage()));
            return last;
        }
    }
}
