package dev.hearsay.api.service;

import static java.util.Objects.requireNonNull;

import java.net.URI;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
     * An HTTP request. Status 2xx passes, 429 warns, and all else is critical. Redirects are not followed.
     *
     * @param uri with the scheme {@code http} or {@code https}
     * @param method such as {@code GET}
     * @param headers of the request; at most 64
     * @param body of the request; at most 8,192 bytes
     * @param tlsSkipVerify whether to accept any certificate
     */
    record Http(URI uri, String method, Map<String, List<String>> headers, String body, boolean tlsSkipVerify)
            implements CheckTarget {
        private static final Pattern TOKEN = Pattern.compile("[\\w!#$%&'*+.^`|~-]{1,255}");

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
                    requireNonNull(headers, "headers is null").size(),
                    0,
                    64);
            Map<String, List<String>> copy = new TreeMap<>();
            headers.forEach((name, values) -> {
                copy.put(token("check header", name), List.copyOf(values));
                values.stream()
                        .filter(value -> !value.isEmpty())
                        .forEach(value -> Require.name("check header " + name, value, 8192));
            });
            headers = Collections.unmodifiableMap(copy);
            Require.text("check body", body, 8192);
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
     * @param host a name or an IP address
     * @param port 1 to 65535
     * @param service the gRPC service to ask about; empty for the whole server
     * @param tls whether to use TLS
     * @param tlsSkipVerify whether to accept any certificate
     */
    record Grpc(String host, int port, String service, boolean tls, boolean tlsSkipVerify) implements CheckTarget {
        /** Checks the values. */
        public Grpc {
            host = Require.host("check host", host);
            Require.range("check port", port, 1, 65_535);
            Require.text("gRPC service", service, 255);
        }

        @Override
        public String type() {
            return "grpc";
        }
    }

    /**
     * A program, run without a shell. Exit code 0 passes, 1 warns, and all else is critical. A node refuses it unless it allows script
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
