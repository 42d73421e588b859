package dev.hearsay.net.check;

import dev.hearsay.api.service.CheckTarget.Http;
import java.net.ProtocolException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Makes the request that follows a redirect, as Go's client does for Consul. It stays on the check's host: another host's
 * health says nothing about this one, and must not get the check's credentials.
 */
final class Redirect {
    /** The most redirects in one run. */
    static final int MAX_REDIRECTS = 10;

    static final Set<Integer> CODES = Set.of(301, 302, 303, 307, 308);

    private Redirect() {}

    /** Returns the next request, or throws the reason for not sending it. */
    static Http follow(Http from, int code, String location) throws ProtocolException {
        if (!from.followsRedirects()) {
            throw new ProtocolException("redirects are not followed");
        }
        if (location.isEmpty()) {
            throw new ProtocolException("it has no Location");
        }
        try {
            URI reference = Http.parseUrl(location);
            Map<String, List<String>> headers = new TreeMap<>(from.headers());
            headers.keySet().removeIf(name -> reference.isAbsolute() && name.equalsIgnoreCase("Host"));
            boolean repeat = code >= 307;
            String method = repeat || from.method().equals("HEAD") ? from.method() : "GET";
            Http to = new Http(
                    resolve(from.uri(), reference), method, headers, repeat ? from.body() : "", from.tlsSkipVerify());
            String host = HttpAttempt.endpointOf(to).host();
            if (!host.equalsIgnoreCase(HttpAttempt.endpointOf(from).host())) {
                throw new ProtocolException("a redirect to another host, " + host + ", is not followed");
            }
            return to;
        } catch (IllegalArgumentException e) {
            // The message would repeat the URL, which may hold a token.
            throw new ProtocolException("its Location is no HTTP URL");
        }
    }

    /** {@link URI#resolve} follows RFC 2396: it loses the last segment before a bare query, and needs a base with a path. */
    private static URI resolve(URI base, URI reference) {
        String path = base.getRawPath().isEmpty() ? "/" : base.getRawPath();
        String page = base.getScheme() + "://" + base.getRawAuthority() + path;
        return reference.toString().startsWith("?")
                ? URI.create(page + reference)
                : URI.create(page).resolve(reference);
    }
}
