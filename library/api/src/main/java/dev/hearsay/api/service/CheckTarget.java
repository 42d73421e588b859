package dev.hearsay.api.service;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Require;
import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What a {@link Check} looks at. It never leaves its member. Immutable. A wrong value throws {@link IllegalArgumentException}. */
public sealed interface CheckTarget {
    /** Returns Consul's word for it: {@code ttl}, {@code http}, {@code tcp}, {@code grpc} or {@code script}. */
    String type();

    /** The program {@linkplain Services#report reports} by itself. The check is critical after an interval without a report. */
    record Ttl() implements CheckTarget {
        @Override
        public String type() {
            return "ttl";
        }
    }

    /**
     * An HTTP request. Status 2xx passes, 429 warns, and all else is critical. Redirects are followed only
     * {@linkplain #withRedirects on request}.
     *
     * @param uri with the scheme {@code http} or {@code https}
     * @param method such as {@code GET}
     * @param headers of the request; at most 64. It also holds the options that {@link #withRedirects} and
     *     {@link #withTlsServerName} set, under names that begin with a colon. Those are not sent
     * @param body of the request; at most 8,192 bytes
     * @param tlsSkipVerify whether to accept any certificate
     */
    record Http(URI uri, String method, Map<String, List<String>> headers, String body, boolean tlsSkipVerify)
            implements CheckTarget {
        private static final Pattern TOKEN = Pattern.compile("[\\w!#$%&'*+.^`|~-]{1,255}");
        private static final String REDIRECTS = ":follow-redirects";
        private static final String SERVER_NAME = ":tls-server-name";
        private static final Set<String> OPTIONS = Set.of(REDIRECTS, SERVER_NAME);

        /** Checks the values and copies the headers. */
        public Http {
            String scheme = requireNonNull(uri, "uri is null").getScheme();
            if (!("http".equalsIgnoreCase(scheme) || "https".equalsIgnoreCase(scheme))
                    || uri.getRawAuthority() == null) {
                throw new IllegalArgumentException(
                        "check URL is '" + uri + "': must look like http://localhost:8080/health");
            }
            method = token("check method", method).toUpperCase(Locale.ROOT);
            Require.range(
                    "number of check headers",
                    requireNonNull(headers, "headers is null").keySet().stream()
                            .filter(name -> !isOption(name))
                            .count(),
                    0,
                    64);
            Map<String, List<String>> copy = new TreeMap<>();
            headers.forEach((name, values) -> {
                copy.put(isOption(name) ? name : token("check header", name), List.copyOf(values));
                values.stream()
                        .filter(value -> !value.isEmpty())
                        .forEach(value -> Require.name("check header " + name, value, 8192));
            });
            headers = Collections.unmodifiableMap(copy);
            Require.text("check body", body, 8192);
        }

        /**
         * Reads a URL as browsers and Go do. It escapes what {@link URI} would refuse in a password, a path or a query, such as
         * {@code |}, a blank, or a {@code %} that begins no escape.
         *
         * @throws IllegalArgumentException if it still is no URL
         */
        public static URI parseUrl(String url) {
            return Urls.parse(requireNonNull(url, "url is null"));
        }

        /** Returns a copy that follows up to ten redirects to the same host, on any port, or that follows none. */
        public Http withRedirects(boolean follow) {
            return withOption(REDIRECTS, follow ? "true" : "");
        }

        /** Returns whether it follows redirects to the same host. */
        public boolean followsRedirects() {
            return headers.containsKey(REDIRECTS);
        }

        /** Returns a copy that asks for this name in the TLS handshake and expects it in the certificate; empty for the URL's host. */
        public Http withTlsServerName(String name) {
            return withOption(SERVER_NAME, name.isEmpty() ? "" : Require.host("TLS server name", name));
        }

        /** Returns the name for TLS; empty for the URL's host. */
        public String tlsServerName() {
            return String.join("", headers.getOrDefault(SERVER_NAME, List.of()));
        }

        /** Returns the headers that are sent, ordered by name. */
        public Map<String, List<String>> requestHeaders() {
            Map<String, List<String>> sent = new TreeMap<>(headers);
            sent.keySet().removeAll(OPTIONS);
            return Collections.unmodifiableMap(sent);
        }

        private Http withOption(String name, String value) {
            Map<String, List<String>> all = new TreeMap<>(headers);
            all.compute(name, (same, former) -> value.isEmpty() ? null : List.of(value));
            return new Http(uri, method, all, body, tlsSkipVerify);
        }

        private static boolean isOption(String name) {
            return OPTIONS.contains(requireNonNull(name, "check header is null"));
        }

        private static String token(String what, String value) {
            if (!TOKEN.matcher(requireNonNull(value, what + " is null")).matches()) {
                throw new IllegalArgumentException(what + " is '" + value + "': must be one word");
            }
            return value;
        }

        @Override
        public String type() {
            return "http";
        }
    }

    /**
     * A TCP connection. It passes if the connection is accepted.
     *
     * @param host a name or an IP address
     * @param port 1 to 65535
     */
    record Tcp(String host, int port) implements CheckTarget {
        /** Checks the values. */
        public Tcp {
            host = Require.host("check host", host);
            Require.range("check port", port, 1, 65_535);
        }

        @Override
        public String type() {
            return "tcp";
        }
    }

    /**
     * A call of {@code grpc.health.v1.Health/Check}. It passes on {@code SERVING}.
     *
     * @param host a name or an IP address, followed by {@code #NAME} if it has a {@linkplain #withTlsServerName name for TLS}
     * @param port 1 to 65535
     * @param service the gRPC service to ask about; empty for the whole server
     * @param tls whether to use TLS
     * @param tlsSkipVerify whether to accept any certificate
     */
    record Grpc(String host, int port, String service, boolean tls, boolean tlsSkipVerify) implements CheckTarget {
        /** Checks the values. */
        public Grpc {
            String[] parts = requireNonNull(host, "check host is null").split("#", 2);
            host = Require.host("check host", parts[0])
                    + (parts.length == 1 ? "" : "#" + Require.host("TLS server name", parts[1]));
            Require.range("check port", port, 1, 65_535);
            Require.text("gRPC service", service, 255);
        }

        /** Returns a copy that asks for this name in the TLS handshake and expects it in the certificate; empty for its address. */
        public Grpc withTlsServerName(String name) {
            return new Grpc(address() + (name.isEmpty() ? "" : "#" + name), port, service, tls, tlsSkipVerify);
        }

        /** Returns the name for TLS; empty for its address. */
        public String tlsServerName() {
            return host.contains("#") ? host.substring(host.indexOf('#') + 1) : "";
        }

        /** Returns the name or IP address to connect to. */
        public String address() {
            return host.contains("#") ? host.substring(0, host.indexOf('#')) : host;
        }

        @Override
        public String type() {
            return "grpc";
        }
    }

    /**
     * A program, run without a shell. Exit code 0 passes, 1 warns, and all else is critical. A member refuses it unless it allows script
     * checks.
     *
     * @param args the program and its arguments; 1 to 256
     */
    record Script(List<String> args) implements CheckTarget {
        /** Checks and copies the arguments. */
        public Script {
            args = List.copyOf(requireNonNull(args, "args is null"));
            Require.range("number of check args", args.size(), 1, 256);
            Require.name("check program", args.get(0), 4096);
        }

        @Override
        public String type() {
            return "script";
        }
    }
}
