package dev.hearsay.agent.dns;

import java.net.InetAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Consul's scheme of names.
 *
 * @param domain the zone, such as {@code consul}
 * @param datacenter one label, such as {@code dc1}
 */
public record Naming(String domain, String datacenter) {
    private static final Map<String, Kind> KINDS =
            Map.of("service", Kind.SERVICE, "node", Kind.NODE, "addr", Kind.ADDRESS);

    /**
     * Brings both into lower case, and ends the domain with a dot.
     *
     * @throws IllegalArgumentException if they make no host names
     */
    public Naming {
        domain = DnsNames.canonical(domain);
        datacenter = datacenter.toLowerCase(Locale.ROOT);
        String longest = "0".repeat(32) + ".addr." + datacenter + "." + domain;
        if (datacenter.contains(".") || !DnsNames.isHost(longest)) {
            throw new IllegalArgumentException(
                    "datacenter '" + datacenter + "' and domain '" + domain
                            + "' make no DNS name: use labels of 1 to 63 letters, digits and hyphens, and at most 214 characters in all");
        }
    }

    /** The kinds of names. */
    enum Kind {
        OUTSIDE,
        APEX,
        /** A name without records that has names below it, such as {@code service.consul}. */
        BRANCH,
        SERVICE,
        NODE,
        ADDRESS,
        UNKNOWN
    }

    /**
     * A parsed name. {@code name} is the service, member or hexadecimal address in lower case, and {@code tag} may be
     * empty.
     */
    record Subject(Kind kind, String name, String tag) {
        Subject(Kind kind) {
            this(kind, "", "");
        }
    }

    String ofMember(String member) {
        return DnsNames.canonical(member + ".node." + datacenter + "." + domain);
    }

    String ofAddress(InetAddress ip) {
        return HexFormat.of().formatHex(ip.getAddress()) + ".addr." + datacenter + "." + domain;
    }

    Subject parse(String asked) {
        String name = DnsNames.canonical(asked);
        if (!name.endsWith("." + domain)) {
            return new Subject(name.equals(domain) ? Kind.APEX : Kind.OUTSIDE);
        }
        List<String> labels = withoutDatacenter(DnsNames.labels(name.substring(0, name.length() - domain.length())));
        if (labels.isEmpty()) {
            return new Subject(Kind.BRANCH);
        }
        Kind kind = KINDS.get(last(labels));
        if (kind == null) {
            // The form of RFC 2782 may leave out "service".
            return underscored(labels) ? service(labels) : new Subject(Kind.UNKNOWN);
        }
        List<String> front = front(labels);
        if (front.isEmpty()) {
            return new Subject(Kind.BRANCH);
        }
        return kind == Kind.SERVICE ? service(front) : new Subject(kind, String.join(".", front), "");
    }

    /** Takes off {@code DC} or {@code DC.dc}. */
    private List<String> withoutDatacenter(List<String> labels) {
        List<String> front = front(labels);
        if (last(labels).equals("dc") && (front.isEmpty() || last(front).equals(datacenter))) {
            return front(front);
        }
        // A datacenter may itself be called "service".
        boolean isKind = KINDS.containsKey(last(labels)) && !KINDS.containsKey(last(front));
        return last(labels).equals(datacenter) && !isKind ? front : labels;
    }

    private static Subject service(List<String> labels) {
        if (!underscored(labels)) {
            return new Subject(Kind.SERVICE, last(labels), String.join(".", front(labels)));
        }
        if (labels.size() == 1) {
            return new Subject(Kind.BRANCH);
        }
        String tag = labels.get(1).substring(1);
        return new Subject(Kind.SERVICE, labels.get(0).substring(1), tag.equals("tcp") ? "" : tag);
    }

    private static boolean underscored(List<String> labels) {
        return labels.size() <= 2 && labels.stream().allMatch(label -> label.startsWith("_"));
    }

    private static String last(List<String> labels) {
        return labels.isEmpty() ? "" : labels.get(labels.size() - 1);
    }

    private static List<String> front(List<String> labels) {
        return labels.subList(0, Math.max(0, labels.size() - 1));
    }
}
