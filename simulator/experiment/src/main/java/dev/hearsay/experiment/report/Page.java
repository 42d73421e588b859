package dev.hearsay.experiment.report;

import dev.hearsay.wire.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The frame of every page: style, D3, scripts and data within it, and a policy (CSP) that forbids it to ask for anything else or to run
 * any other script.
 */
public final class Page {
    private static final Pattern HOLE = Pattern.compile("\\{\\{(\\w+)}}");

    /** Equal data give equal pages: the order of {@code Map.of} is another on each start of the JVM. */
    private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults()
            .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
            .build();

    private Page() {}

    /** Begins a page's header with its title and badge. The caller closes a {@code div} and the {@code header}. */
    public static Html header(String brow, String title, String badge, boolean good) {
        Html top = new Html().open("header", "class", "top").open("div");
        top.element("p", brow, "class", "brow").open("div", "class", "title").element("h1", title);
        return top.element("span", badge, "class", "badge " + (good ? "good" : "bad"))
                .close("div");
    }

    /**
     * Writes a page.
     *
     * @param title plain text
     * @param header HTML, as {@link Html} makes it
     * @param sections HTML likewise
     * @param data what the scripts draw, as Jackson writes it
     * @param scripts names of files beside this class, in the order in which they are put together
     */
    public static void write(
            Appendable out, String title, String header, String sections, Object data, String... scripts)
            throws IOException {
        String style = resource("report.css");
        String d3 = webJar("dist/d3.min.js");
        StringBuilder script = new StringBuilder();
        for (String name : scripts) {
            script.append(resource(name));
        }
        Map<String, String> parts = new LinkedHashMap<>();
        parts.put(
                "policy",
                "default-src 'none'; img-src data:; base-uri 'none'; form-action 'none'; style-src " + hash(style)
                        + "; script-src " + hash(d3) + " " + hash(script.toString()));
        parts.put("title", Html.escape(title));
        parts.put("style", style);
        parts.put("sections", sections);
        parts.put("header", header);
        // Inside a script element, a browser finds the end tag and comments even within strings.
        parts.put("data", JSON.writeValueAsString(data).replace("<", "\\u003c").replace(">", "\\u003e"));
        parts.put("license", webJar("LICENSE").strip());
        parts.put("d3", d3);
        parts.put("script", script.toString());
        fill(resource("report.html"), parts, out);
    }

    /** Puts the parts into the page; what looks like a hole within a part is none. */
    private static void fill(String page, Map<String, String> parts, Appendable out) throws IOException {
        Matcher hole = HOLE.matcher(page);
        int end = 0;
        while (hole.find()) {
            out.append(page, end, hole.start());
            out.append(Objects.requireNonNull(parts.get(hole.group(1)), hole.group()));
            end = hole.end();
        }
        out.append(page, end, page.length());
    }

    /** Returns the hash by which a policy allows exactly this script or style. */
    private static String hash(String text) {
        byte[] digest = Sha256.of(text.getBytes(StandardCharsets.UTF_8));
        return "'sha256-" + Base64.getEncoder().encodeToString(digest) + "'";
    }

    private static String resource(String name) {
        return read(Page.class.getResourceAsStream(name), name);
    }

    private static String webJar(String name) {
        Properties jar = new Properties();
        try (InputStream in = Page.class.getResourceAsStream("webjar.properties")) {
            jar.load(Objects.requireNonNull(in, "webjar.properties"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String path = jar.getProperty("folder") + "/" + name;
        return read(Page.class.getClassLoader().getResourceAsStream(path), path);
    }

    private static String read(@Nullable InputStream stream, String name) {
        try (InputStream in = Objects.requireNonNull(stream, name + " is not in the jar")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
