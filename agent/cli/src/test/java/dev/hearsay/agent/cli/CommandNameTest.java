package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Texts that name a command name it as it is called where the program is installed. */
class CommandNameTest {
    @AfterEach
    void forget() {
        System.clearProperty("hearsay.command");
    }

    @Test
    void anInstalledProgramIsCalledByItsName() {
        assertEquals("See: ./hearsay members -help", lastLine(), "from a checkout");
        System.setProperty("hearsay.command", "hearsay");
        assertEquals("See: hearsay members -help", lastLine());
    }

    private static String lastLine() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        assertEquals(1, new Cli(out, out).run("members", "-nosuch"));
        String[] lines = bytes.toString(StandardCharsets.UTF_8).split("\\R");
        return lines[lines.length - 1];
    }
}
