package dev.hearsay.net.tls;

import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The TLS peers, or the entries of a deny file. A wrong entry is named, and does not affect the others. The common name
 * never counts (RFC 9525). Immutable.
 */
public final class NamePatterns {
    static final NamePatterns NONE = new NamePatterns();

    /** Each with the place where it was written. */
    private final Map<CertificatePattern, String> patterns = new LinkedHashMap<>();

    private final List<String> mistakes = new ArrayList<>();

    /** The content of the file, if these patterns also keep earlier ones. */
    private @Nullable NamePatterns content;

    private NamePatterns() {}

    /** Parses texts with commas between their entries. Throws {@link IllegalArgumentException} for a malformed list. */
    public static NamePatterns ofPeers(List<String> texts) {
        NamePatterns peers = new NamePatterns();
        for (String entry : texts.stream().flatMap(NamePatterns::entries).toList()) {
            if (!peers.add(entry, "the TLS peer '" + entry + "'") && !entry.matches("[\\p{Graph}&&[^'\"]]+")) {
                throw new IllegalArgumentException(
                        "'" + entry + "' is no name: write one like *.orders.shop.svc or spiffe://shop/ns/orders/*");
            }
        }
        return peers;
    }

    /** No mistake quotes the file, which may be a key that was named by accident. */
    static NamePatterns ofDenyFile(Path file, List<String> lines) {
        NamePatterns denied = new NamePatterns();
        for (int i = 0; i < lines.size(); i++) {
            String place = file + ", line " + (i + 1);
            String line = lines.get(i).replaceFirst("#.*|^\\s*X509v3 Subject Alternative Name:( critical)?", "");
            for (String entry : entries(line).filter(each -> !each.isEmpty()).toList()) {
                if (denied.add(entry, place) && entry.matches("(?!\\p{XDigit}{64}$)[\\w*-]+")) {
                    denied.mistakes.add(
                            place
                                    + ": a member's name or a serial number matches no certificate: write a full name or a SHA-256 fingerprint, or put DNS: before a name that has no dot");
                }
            }
        }
        return denied;
    }

    /**
     * Returns what is in force after a reload has read this deny file. A file with a mistake only adds entries, because the
     * mistake may hide one that was meant to stay.
     */
    NamePatterns after(NamePatterns earlier) {
        if (mistakes.isEmpty()) {
            return this;
        }
        if (equals(earlier) || equals(earlier.content)) {
            return earlier;
        }
        NamePatterns both = new NamePatterns();
        both.content = this;
        both.mistakes.addAll(mistakes);
        both.patterns.putAll(earlier.patterns);
        both.patterns.putAll(patterns);
        return both;
    }

    private static Stream<String> entries(String text) {
        return Stream.of(text.split(",", -1)).map(String::strip);
    }

    private boolean add(String entry, String place) {
        try {
            patterns.putIfAbsent(CertificatePattern.parse(entry), place);
            return true;
        } catch (IllegalArgumentException e) {
            mistakes.add(place + ": " + e.getMessage());
            return false;
        }
    }

    List<String> mistakes() {
        return List.copyOf(mistakes);
    }

    Stream<String> canonical() {
        return patterns.keySet().stream().map(CertificatePattern::canonical);
    }

    /** Returns the place of the first entry that is an IP address or a network. */
    Optional<String> firstAddress() {
        return patterns.entrySet().stream()
                .filter(each -> each.getKey() instanceof CertificatePattern.Subnet)
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /** Returns the place of the first entry that matches. */
    Optional<String> find(List<X509Certificate> chain) {
        return patterns.entrySet().stream()
                .filter(each -> each.getKey().matches(chain))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    static List<String> names(X509Certificate certificate) {
        return names(certificate, CertificatePattern.ANY_TYPE);
    }

    static List<String> names(X509Certificate certificate, Set<Integer> types) {
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            return all == null
                    ? List.of()
                    : all.stream()
                            .filter(name -> types.contains(name.get(0)))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    static String describe(X509Certificate certificate) {
        List<String> names = names(certificate);
        return "the certificate of "
                + (names.isEmpty() ? certificate.getSubjectX500Principal() : String.join(", ", names));
    }
}
