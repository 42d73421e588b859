package dev.hearsay.net.tls;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Judges chains by the rules, with the CAs and the denied names of one moment. Its refusals name the cause. */
record Trust(PeerRules rules, List<X509Certificate> authorities, NamePatterns denied) implements X509TrustManager {
    /** What the JDK calls the key exchange of TLS 1.3. */
    private static final String AUTH_TYPE = "UNKNOWN";

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(List.of(chain), true);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
        check(List.of(chain), false);
    }

    /** Names none. A client then presents its certificate anyway, and the refusal can say what is wrong with it. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }

    /** Returns a chain without what follows the first certificate that a trusted CA has signed, and without an expired root. */
    List<X509Certificate> needed(List<X509Certificate> chain) {
        for (int i = 1; i < chain.size(); i++) {
            X509Certificate signed = chain.get(i - 1);
            X509Certificate next = chain.get(i);
            if (authorities.stream().anyMatch(each -> hasSigned(each, signed))
                    || (!isCurrent(next) && hasSigned(next, next))) {
                return chain.subList(0, i);
            }
        }
        return chain;
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate certificate) {
        if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Returns the wrong entries of the TLS peers and the deny file. */
    List<String> mistakes() {
        return Stream.concat(Stream.ofNullable(rules.allowed()), Stream.of(denied))
                .flatMap(each -> each.mistakes().stream())
                .toList();
    }

    /** Returns the {@linkplain #needed needed} part of a chain that is admitted. */
    List<X509Certificate> check(List<X509Certificate> presented, boolean client) throws CertificateException {
        List<X509Certificate> chain = needed(presented);
        checkDates(chain);
        X509Certificate leaf = chain.get(0);
        try {
            X509Certificate[] all = chain.toArray(new X509Certificate[0]);
            if (client) {
                validator().checkClientTrusted(all, AUTH_TYPE);
            } else {
                validator().checkServerTrusted(all, AUTH_TYPE);
            }
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            String cause = String.valueOf(e.getMessage()).replaceFirst(".*Exception: ", "");
            throw new CertificateException(
                    NamePatterns.describe(leaf) + ", issued by " + leaf.getIssuerX500Principal()
                            + ", is not trusted by " + rules.authorities().name() + " (" + cause + ")",
                    e);
        }
        NamePatterns allowed = rules.allowed();
        if (allowed != null && allowed.find(List.of(leaf)).isEmpty()) {
            throw new CertificateException(NamePatterns.describe(leaf)
                    + " has no subject alternative name that the TLS peers allow"
                    + allowed.mistakes().stream().map(each -> "; " + each).collect(Collectors.joining()));
        }
        Optional<String> denial = denied.find(chain);
        if (denial.isPresent()) {
            throw new CertificateException(NamePatterns.describe(leaf) + " is shut out by " + denial.get());
        }
        return chain;
    }

    static void checkDates(List<X509Certificate> chain) throws CertificateException {
        for (X509Certificate each : chain) {
            if (!isCurrent(each)) {
                throw new CertificateException(NamePatterns.describe(each)
                        + (Instant.now().isAfter(end(each))
                                ? " expired at " + end(each)
                                : " is not valid before " + each.getNotBefore().toInstant()
                                        + ", and this machine's clock shows "
                                        + Instant.now().truncatedTo(ChronoUnit.SECONDS)));
            }
        }
    }

    static boolean isCurrent(X509Certificate certificate) {
        Instant now = Instant.now();
        return !now.isBefore(certificate.getNotBefore().toInstant()) && !now.isAfter(end(certificate));
    }

    static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }

    private X509TrustManager validator() throws GeneralSecurityException, IOException {
        if (authorities.isEmpty()) {
            throw new CertificateException("each CA there has expired or is not valid yet");
        }
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        for (X509Certificate authority : authorities) {
            store.setCertificateEntry("ca" + store.size(), authority);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }
}
