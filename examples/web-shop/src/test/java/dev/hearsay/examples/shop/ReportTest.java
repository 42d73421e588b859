package dev.hearsay.examples.shop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ReportTest {
    private static final long KILLED = 123_456_789_000L;
    private static final Frontend PLAIN = new Frontend(Detection.HEARSAY, false, 1);
    private static final Frontend RETRYING = new Frontend(Detection.HEARSAY, true, 2);
    private static final Frontend CHECKED = new Frontend(Detection.DEFAULT_CHECKS, false, 3);

    private final Report report = new Report(
            List.of(
                    call(PLAIN, -3000, false),
                    call(PLAIN, 410, false),
                    call(PLAIN, 10, false),
                    call(PLAIN, 20, true),
                    call(RETRYING, -2, false),
                    call(CHECKED, 5200, false),
                    call(CHECKED, 6000, true)),
            KILLED,
            350);

    @Test
    void failuresAreCountedForEachFrontendWithoutTheWarmUp() {
        assertEquals(
                List.of("Hearsay 2 0.41 s 1", "Health checks, default 1 5.20 s 0", "Health checks, fast 0 0.00 s 0"),
                report.text().replaceAll(" +", " ").lines().skip(3).limit(3).toList());
    }

    @Test
    void thePageShowsWhenCallsFailedAndWithWhichSettings() throws IOException {
        String page = report.page(HaproxyConfig.of(List.of(PLAIN, CHECKED), 8600, List.of(9001)));
        assertTrue(page.contains("0.00 s: 1 of 2 failed") && page.contains("0.36 s: 1 of 1 failed"), page);
        assertTrue(page.contains("127.0.0.1:9001 check inter 2s fall 3"), page);
        assertFalse(page.contains("{{"), page);
    }

    @Test
    void aRunThatMissedItsRateSaysSo() {
        assertTrue(report.text().contains("too busy"), report.text());
    }

    private static Load.Call call(Frontend frontend, long millis, boolean ok) {
        return new Load.Call(frontend, KILLED + TimeUnit.MILLISECONDS.toNanos(millis), ok);
    }
}
