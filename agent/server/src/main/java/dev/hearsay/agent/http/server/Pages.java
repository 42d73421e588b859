package dev.hearsay.agent.http.server;

import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.web.Site;
import dev.hearsay.web.SiteFile;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Serves the files of the {@link Site} below one path. They hold no secret and change nothing, so they need no token. The data
 * that a page shows comes from routes, which do. Thread-safe.
 */
public final class Pages {
    /** A page may load only from its own server, and no other page may frame it. */
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
                    + "connect-src 'self'; worker-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

    /** A path with only one spelling: no escapes, no dot segments, no empty segments. */
    private static final Pattern CANONICAL = Pattern.compile("([A-Za-z0-9_-]+(\\.[A-Za-z0-9_-]+)*(/(?=.)|$))*");

    private static final String MANUAL = "manual/";

    private final Site site;
    private final String root;
    private final UnaryOperator<String> place;

    /**
     * Makes the pages below a path.
     *
     * @param root the path, with a slash at both ends
     * @param place where in the site a file stands, by its path below the root
     */
    private Pages(Site site, String root, UnaryOperator<String> place) {
        this.site = site;
        this.root = root;
        this.place = place;
    }

    /** Returns the dashboard at {@code /ui/}, with the manual below {@code /ui/manual/}. */
    public static Pages dashboard(Site site) {
        return new Pages(site, "/ui/", path -> {
            if (path.startsWith(MANUAL)) {
                return withoutDashboard(path.substring(MANUAL.length()));
            }
            return path.startsWith("common/") || path.startsWith("lib/") ? path : Site.DASHBOARD + path;
        });
    }

    /** Returns the manual, the explainer and the lab, at the root: everything but the dashboard, which needs an agent. */
    public static Pages lab(Site site) {
        return new Pages(site, "/", Pages::withoutDashboard);
    }

    private static String withoutDashboard(String path) {
        return path.startsWith(Site.DASHBOARD) ? "" : path;
    }

    /** Returns the one route of all pages. */
    Route route() {
        return Route.of(HttpMethod.GET, root, "A page", this::serve)
                .answers("text/html")
                .unchecked();
    }

    boolean covers(String uri) {
        return leadsHere(uri) || uri.startsWith(root);
    }

    /** Returns whether the path is spelled as a page's is. Any other spelling finds no page, and needs the token. */
    boolean isCanonical(String uri) {
        return leadsHere(uri)
                || (uri.startsWith(root)
                        && CANONICAL.matcher(uri.substring(root.length())).matches());
    }

    /** Returns whether the path is redirected to the root. */
    private boolean leadsHere(String uri) {
        return uri.length() < root.length() && (uri.equals("/") || root.equals(uri + "/"));
    }

    private void serve(Call call) throws IOException, Problem {
        String uri = call.path();
        if (leadsHere(uri)) {
            // Relative, so that it is right behind a proxy that has the agent below a path of its own.
            call.response().header("Location", root.substring(1)).send(302, Route.TEXT, new byte[0]);
            return;
        }
        String path = isCanonical(uri) ? uri.substring(root.length()) : "..";
        SiteFile file = site.find(place.apply(path.isEmpty() ? "index.html" : path));
        if (file == null) {
            throw new Problem(404, "no_such_page", "there is no page at " + uri);
        }
        reply(call, file);
    }

    private static void reply(Call call, SiteFile file) throws IOException {
        Response response = call.response();
        response.header("Content-Security-Policy", POLICY);
        response.header("X-Content-Type-Options", "nosniff");
        response.header("Referrer-Policy", "no-referrer");
        // Browsers must revalidate, so that an upgrade never mixes the files of two releases.
        response.header("Cache-Control", "no-cache");
        response.header("ETag", file.etag());
        response.header("Vary", "Accept-Encoding");
        if (lists(call.header("If-None-Match"), file.etag())) {
            response.status(304);
            return;
        }
        boolean compressed = file.compressible() && lists(call.header("Accept-Encoding"), "gzip");
        if (compressed) {
            response.header("Content-Encoding", "gzip");
        }
        response.header("Content-Type", file.type());
        response.header("Content-Length", compressed ? file.compressedSize() : file.size());
        if (compressed) {
            file.writeCompressedTo(response);
        } else {
            file.writeTo(response);
        }
    }

    /** Returns whether a header lists the value with a weight above 0. */
    private static boolean lists(@Nullable String header, String wanted) {
        return header != null
                && Arrays.stream(header.split(",", -1))
                        .map(part -> part.replace(" ", ""))
                        .anyMatch(part -> part.equals(wanted)
                                || (part.startsWith(wanted + ";")
                                        && !part.toLowerCase(Locale.ROOT).matches(".*;q=0(\\.0*)?")));
    }
}
