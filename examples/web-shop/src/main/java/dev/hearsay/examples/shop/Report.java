package dev.hearsay.examples.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a run, as text and as a page.
 *
 * @param calls all calls through all frontends
 * @param killed the {@link System#nanoTime} of the kill
 * @param outOfDnsMillis how much later DNS stopped naming the instance
 */
record Report(List<Load.Call> calls, long killed, long outOfDnsMillis) {
    /** Twelve calls, so that round robin gives each of three instances the same share. */
    private static final int BAR_MILLIS = 120;

    String text() {
        String row = "%-24s %12s %12s %20s%n";
        StringBuilder text = new StringBuilder("Out of DNS after " + seconds(outOfDnsMillis) + ".\n\n");
        text.append(row.formatted("", "failed calls", "failing for", "failed with retries"));
        for (Detection detection : Detection.values()) {
            Timeline plain = timeline(detection, false);
            text.append(row.formatted(
                    detection.title,
                    plain.failed().size(),
                    seconds(plain.outageMillis()),
                    timeline(detection, true).failed().size()));
        }
        return text + caveat();
    }

    String page(String haproxyConfig) throws IOException {
        try (InputStream template = requireNonNull(Report.class.getResourceAsStream("report.html"))) {
            return new String(template.readAllBytes(), UTF_8)
                    .replace("{{dns}}", seconds(outOfDnsMillis))
                    .replace("{{caveat}}", caveat())
                    .replace("{{rate}}", String.valueOf(Load.CALLS_PER_SECOND))
                    .replace("{{bar}}", String.valueOf(BAR_MILLIS))
                    .replace(
                            "{{sections}}",
                            Stream.of(Detection.values()).map(this::section).collect(Collectors.joining()))
                    .replace("{{config}}", haproxyConfig.replace("&", "&amp;").replace("<", "&lt;"));
        }
    }

    private String caveat() {
        int planned = Load.CALLS_PER_SECOND * (Timeline.UNTIL_MILLIS - Timeline.FROM_MILLIS) / 1000;
        boolean steady = Stream.of(Detection.values())
                .allMatch(detection -> Math.abs(timeline(detection, false).calls() - planned) <= planned / 20);
        return steady ? "" : "The machine was too busy to keep the rate of calls. Run again when it is quiet.\n";
    }

    private Timeline timeline(Detection detection, boolean retries) {
        return Timeline.of(
                calls.stream()
                        .filter(call -> call.frontend().detection() == detection
                                && call.frontend().retries() == retries),
                killed);
    }

    private String section(Detection detection) {
        Timeline plain = timeline(detection, false);
        return """
                <section>
                  <header><h2>%s</h2><code>%s</code><p>%s</p></header>
                  <dl>
                    <div><dt>of %s calls failed</dt><dd>%s</dd></div>
                    <div><dt>until the last failure</dt><dd>%s</dd></div>
                    <div><dt>failed with retries</dt><dd>%s</dd></div>
                  </dl>
                  <svg height="86" role="img" aria-label="The share of failed calls over time">%s</svg>
                </section>
                """.formatted(
                        detection.title,
                        detection.setting,
                        detection.explanation,
                        plain.calls(),
                        plain.failed().size(),
                        seconds(plain.outageMillis()),
                        timeline(detection, true).failed().size(),
                        bars(plain) + axis());
    }

    private static String bars(Timeline timeline) {
        StringBuilder svg = new StringBuilder("<svg height='64'>");
        // The bars are laid out so that one begins at the kill.
        for (int at = Math.floorDiv(Timeline.FROM_MILLIS, BAR_MILLIS) * BAR_MILLIS;
                at < Timeline.UNTIL_MILLIS;
                at += BAR_MILLIS) {
            Timeline bar = timeline.between(at, (long) at + BAR_MILLIS);
            if (bar.calls() > 0) {
                String place = "x='%s' width='%s'".formatted(x(at), x(Timeline.FROM_MILLIS + BAR_MILLIS * 5 / 6));
                svg.append("<g><title>%s: %s of %s failed</title>"
                        .formatted(seconds(at), bar.failed().size(), bar.calls()));
                svg.append("<rect class='ok' %s height='100%%'/>".formatted(place));
                svg.append("<rect class='failed' %s y='%s%%' height='100%%'/></g>"
                        .formatted(place, 100 * bar.answered().size() / bar.calls()));
            }
        }
        return svg + "</svg>";
    }

    private static String axis() {
        StringBuilder svg = new StringBuilder("<line x1='%1$s' x2='%1$s' y2='69'/>".formatted(x(0)));
        for (int at = 0; at < Timeline.UNTIL_MILLIS; at += 1000) {
            svg.append("<text x='%s' y='83'>%s</text>".formatted(x(at), at == 0 ? "kill -9" : at / 1000 + " s"));
        }
        return svg.toString();
    }

    private static String x(int millis) {
        return 100.0 * (millis - Timeline.FROM_MILLIS) / (Timeline.UNTIL_MILLIS - Timeline.FROM_MILLIS) + "%";
    }

    private static String seconds(long millis) {
        return String.format(Locale.ROOT, "%.2f s", millis / 1000.0);
    }
}
