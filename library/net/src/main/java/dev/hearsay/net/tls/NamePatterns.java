package dev.hearsay.net.tls;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Patterns for the subject alternative names of certificates. The common name never counts (RFC 9525). */
public record NamePatterns(List<Pattern> patterns) {
    static final NamePatterns NONE = new NamePatterns(List.of());

    /** DNS, URI and IP (RFC 5280, section 4.2.1.6). */
    private static final Set<Integer> NAME_TYPES = Set.of(2, 6, 7);

    /** Parses patterns, of which each text may have several with commas between them. */
    public static NamePatterns parse(List<String> texts) {
        return new NamePatterns(texts.stream()
                .flatMap(text -> Stream.of(text.split(",", -1)))
                .map(text -> compile(text.strip()))
                .toList());
    }

    private static Pattern compile(String text) {
        if (!text.matches("[\\p{Graph}&&[^'\"]]+")) {
            throw new IllegalArgumentException(
                    "'" + text + "' is no name: write one like *.orders.shop.svc or spiffe://shop/ns/orders/*");
        }
        boolean uri = text.contains("/");
        String regex = Stream.of(text.split("\\*+", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(uri ? "[^/]*" : "[^./:]*"));
        return Pattern.compile(regex, uri ? 0 : Pattern.CASE_INSENSITIVE);
    }

    boolean matches(X509Certificate certificate) {
        return names(certificate).stream()
                .anyMatch(name -> patterns.stream()
                        .anyMatch(pattern -> pattern.matcher(name).matches()));
    }

    static List<String> names(X509Certificate certificate) {
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            return all == null
                    ? List.of()
                    : all.stream()
                            .filter(name -> NAME_TYPES.contains(name.get(0)))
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
