package dev.hearsay.net.tls;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Bytes;
import dev.hearsay.wire.Sha256;
import io.netty.util.NetUtil;
import java.math.BigInteger;
import java.security.cert.CertificateEncodingException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One entry of the TLS peers or of a deny file, written plainly or as OpenSSL prints it. */
sealed interface CertificatePattern {
    // The types of subject alternative names (RFC 5280, section 4.2.1.6).
    int DNS_NAME = 2;
    int URI_NAME = 6;
    int IP_NAME = 7;
    Set<Integer> ANY_TYPE = Set.of(DNS_NAME, URI_NAME, IP_NAME);

    /** Returns whether a chain matches. Names count only in its first certificate. */
    boolean matches(List<X509Certificate> chain);

    /** Returns a text that does not depend on how the entry was spelled. Members compare digests of these texts. */
    String canonical();

    /** A name, in which a star stays within one label or segment. */
    record Name(Set<Integer> types, Pattern regex) implements CertificatePattern {
        @Override
        public String canonical() {
            return (regex.flags() & Pattern.CASE_INSENSITIVE) == 0
                    ? regex.pattern()
                    : regex.pattern().toLowerCase(Locale.ROOT);
        }

        @Override
        public boolean matches(List<X509Certificate> chain) {
            return NamePatterns.names(chain.get(0), types).stream().anyMatch(regex.asMatchPredicate());
        }
    }

    /** The addresses that share their first bits with this one. */
    record Subnet(Bytes address, int bits) implements CertificatePattern {
        @Override
        public String canonical() {
            return address.length() + ":" + prefix(address.toArray()) + "/" + bits;
        }

        @Override
        public boolean matches(List<X509Certificate> chain) {
            return NamePatterns.names(chain.get(0), Set.of(IP_NAME)).stream()
                    .map(NetUtil::createByteArrayFromIpAddressString)
                    .anyMatch(ip -> ip != null
                            && ip.length == address.length()
                            && prefix(ip).equals(prefix(address.toArray())));
        }

        private BigInteger prefix(byte[] ip) {
            return new BigInteger(1, ip).shiftRight(Byte.SIZE * ip.length - bits);
        }
    }

    /** The SHA-256 of a certificate or of its public key. */
    record Fingerprint(Bytes digest) implements CertificatePattern {
        @Override
        public String canonical() {
            return HexFormat.of().formatHex(digest.toArray());
        }

        @Override
        public boolean matches(List<X509Certificate> chain) {
            try {
                for (X509Certificate each : chain) {
                    if (isOf(each.getEncoded()) || isOf(each.getPublicKey().getEncoded())) {
                        return true;
                    }
                }
                return false;
            } catch (CertificateEncodingException e) {
                throw new IllegalStateException("a parsed certificate has no encoding", e);
            }
        }

        private boolean isOf(byte[] encoded) {
            return digest.equals(Bytes.adopt(Sha256.of(encoded)));
        }
    }

    /** Throws {@link IllegalArgumentException} with what to write instead. The message does not quote the text. */
    static CertificatePattern parse(String text) {
        String hex = text.replaceFirst("(?i)^sha2?-?256( fingerprint|\\(.*\\))?\\s*[=:]", "")
                .replaceAll("[: ]", "");
        if (hex.matches("\\p{XDigit}{64}")) {
            Fingerprint fingerprint = new Fingerprint(Bytes.adopt(HexFormat.of().parseHex(hex)));
            require(
                    !fingerprint.isOf(new byte[0]),
                    "this is the SHA-256 of empty input: check that the command before 'openssl sha256' can read its file");
            return fingerprint;
        }
        String[] typed = text.split("\\s*:\\s*(?!//)", 2);
        return switch (typed.length == 2 ? typed[0].toUpperCase(Locale.ROOT) : "") {
            case "DNS" -> dns(typed[1], Set.of(DNS_NAME));
            case "URI" -> uri(typed[1]);
            case "IP", "IP ADDRESS" -> ip(typed[1]);
            default -> untyped(text);
        };
    }

    private static CertificatePattern untyped(String text) {
        if (NetUtil.isValidIpV6Address(text.replaceFirst("/\\d+$", ""))
                || text.matches("\\d+\\.[\\d.*]+(/\\d+)?|[\\p{XDigit}*]+(:[\\p{XDigit}*]+){7}")) {
            return ip(text);
        }
        require(
                !text.matches(
                        "(?i)(serial( number)?|sha[\\d-]*|.* fingerprint)\\s*[=:].*|\\p{XDigit}{2}(:\\p{XDigit}{2}){3,}"),
                "only a whole SHA-256 fingerprint identifies a certificate: see 'openssl x509 -noout -fingerprint -sha256'");
        require(
                !text.matches("(?i)/?(subject|CN)\\s*[=:].*"),
                "the subject and its common name do not count: write a subject alternative name");
        require(!text.matches("([\\w.*-]+|\\[.*]):\\d+"), "a certificate names no port: leave it out");
        return text.contains(":") || text.contains("/") ? uri(text) : dns(text, ANY_TYPE);
    }

    private static CertificatePattern dns(String text, Set<Integer> types) {
        require(
                text.matches("[\\w*][\\w.*-]*"),
                "write one DNS name, URI, IP address or SHA-256 fingerprint, such as *.orders.shop.svc");
        return name(types, text.replaceFirst("\\.$", ""));
    }

    private static CertificatePattern uri(String text) {
        require(
                text.matches("(?!email:)([a-zA-Z*][\\w+.*-]*:|\\*/)[\\p{Graph}&&[^'\"]]+"),
                "write one URI, such as spiffe://shop/ns/orders/*");
        return name(Set.of(URI_NAME), text);
    }

    private static CertificatePattern ip(String text) {
        if (text.matches("(?=.*\\*)([\\d*]+(\\.[\\d*]+){3}|[\\p{XDigit}*]+(:[\\p{XDigit}*]+){7})")) {
            return name(Set.of(IP_NAME), text);
        }
        String[] parts = text.split("/(?=\\d{1,3}$)", 2);
        byte[] address = NetUtil.createByteArrayFromIpAddressString(parts[0]);
        int most = address == null ? 0 : Byte.SIZE * address.length;
        int bits = parts.length == 1 ? most : Integer.parseInt(parts[1]);
        require(address != null && bits <= most, "write an IP address or a network, such as fd00::2 or 10.0.0.0/24");
        return new Subnet(Bytes.adopt(requireNonNull(address)), bits);
    }

    private static Name name(Set<Integer> types, String text) {
        boolean path = text.contains("/");
        String regex = Stream.of(text.split("\\*+", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(path ? "[^/]*" : "[^./:]*"));
        return new Name(types, Pattern.compile(regex, path ? 0 : Pattern.CASE_INSENSITIVE));
    }

    private static void require(boolean holds, String rule) {
        if (!holds) {
            throw new IllegalArgumentException(rule);
        }
    }
}
