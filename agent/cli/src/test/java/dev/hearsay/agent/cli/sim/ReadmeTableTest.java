package dev.hearsay.agent.cli.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.cli.Cli;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each simulation in the README's table of ideas prints the figures that its row has in bold. A browser test covers the lab's row. */
@Tag("slow")
class ReadmeTableTest {
    private static final Pattern BOLD = Pattern.compile("\\*\\*(.+?)\\*\\*");

    static List<String> rows() throws IOException {
        return Files.readAllLines(Path.of("../../README.md")).stream()
                .filter(line -> line.contains("| `sim "))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("rows")
    void theCommandPrintsTheFiguresOfItsRow(String row) {
        var output = new ByteArrayOutputStream();
        var stream = new PrintStream(output, true, UTF_8);
        int code = new Cli(stream, stream).run(row.split("`", -1)[1].split(" ", -1));
        String printed = output.toString(UTF_8);
        assertEquals(0, code, printed);
        List<String> figures =
                BOLD.matcher(row).results().map(bold -> bold.group(1)).toList();
        assertFalse(figures.isEmpty());
        figures.forEach(figure -> assertTrue(printed.contains(" " + figure), figure + " is not in\n" + printed));
    }
}
