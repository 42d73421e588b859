package dev.hearsay.node.condition;

import static dev.hearsay.node.Formats.acceptedCuts;
import static dev.hearsay.node.Formats.assertBytes;
import static dev.hearsay.node.Formats.bytes;
import static dev.hearsay.node.Formats.withTail;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class MemberReportTest {
    private static final String REPORT =
            "000176 01 00016b 000178 01 000170 000164 000172 01 00016b 01 00016e 0000 0000 01 000175 0000 0000";

    @Test
    void reportHasTheDocumentedBytesAndMayBeExtended() {
        MemberReport report = new MemberReport("v");
        report.tolerantSetting("k", "x");
        report.problem("p", "d", "r");
        report.note("n", "", "");
        report.noteIfUnanimous("u", "", "");
        assertBytes(REPORT, report.encode());
        assertBytes(REPORT, MemberReport.decode(withTail(bytes(REPORT))).encode());
    }

    @Test
    void aCutReportIsRefused() {
        assertEquals(List.of(), acceptedCuts(bytes(REPORT), MemberReport::decode));
    }

    @Test
    void textsAreInJavasModifiedUtf8() {
        MemberReport report = new MemberReport("\0😀");
        assertBytes("0008 c080 eda0bd edb880 00 00 00 00 00", report.encode());
        assertEquals(report.version, MemberReport.decode(report.encode()).version);
    }

    @Test
    void longListsAndTextsAreCut() {
        MemberReport report = new MemberReport("v");
        report.problem("p", "€".repeat(30_000), "");
        for (int i = 0; i < 300; i++) {
            report.note("n", "", "");
        }
        MemberReport read = MemberReport.decode(report.encode());
        assertEquals("€".repeat(20_000), read.problems.get(0).detail());
        assertEquals(255, read.notes.size());
    }
}
