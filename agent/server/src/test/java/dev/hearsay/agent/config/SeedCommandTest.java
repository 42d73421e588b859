package dev.hearsay.agent.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeedCommandTest {
    @Test
    void quotesGroupWordsAndNothingIsExpanded() {
        assertEquals(
                List.of("/a b/list", "x=1,2", "it's ", "", "$HOME"),
                SeedCommand.words(" Exec='/a b/list'  x=1,2 \"it's \" '' $HOME"));
    }

    @Test
    void flagsAndFilesKeepACommandWhole(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(
                folder.resolve("a.hcl"), "retry_join = [\"exec=discover provider=x a,b\"] encrypt = \"none\"");
        assertEquals(
                List.of("exec=discover provider=x a,b", "a", "b", "exec=list c,d"),
                new ConfigSource(List.of(file.toString()), Map.of(Setting.RETRY_JOIN, List.of("a,b", "exec=list c,d")))
                        .read()
                        .list(Setting.RETRY_JOIN));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            RETRY_JOIN  | exec=             | write a program
            RETRY_JOIN  | exec=list 'secret | lacks a closing '
            RETRY_JOIN  | a,exec=secret     | only as a whole value
            RETRY_JOIN  | provider=secret   | exec=COMMAND
            JOIN        | exec=secret       | only as a whole value
            ENVIRONMENT | true              | HEARSAY_SEEDS: exec= works only
            """)
    void aMisplacedCommandIsRefusedWithoutItsArguments(Setting flag, String value, String error) {
        ConfigSource source =
                new ConfigSource(List.of(), Map.of(flag, List.of(value)), Map.of("HEARSAY_SEEDS", "exec=secret"));
        String message = assertThrows(ConfigException.class, source::read).getMessage();
        assertTrue(message.contains(error) && !message.contains("secret"), message);
    }
}
