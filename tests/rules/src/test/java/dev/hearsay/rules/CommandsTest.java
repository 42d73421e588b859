package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.repository.Repository;
import dev.hearsay.repository.Repository.TextFile;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands in this repository's documents can be pasted on a Mac. */
class CommandsTest {
    @Test
    void noDocumentHasACommandThatFailsOnAMac() {
        List<String> problems = Repository.here().text().stream()
                .filter(file -> file.path().endsWith(".md"))
                .flatMap(CommandsTest::problems)
                .toList();
        assertEquals("", String.join("\n", problems));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "    ./hearsay demo    # five agents",
                "```sh\n# first:\nls\n```",
                "```sh\ncurl localhost:7474/v1/members?status=alive\n```",
                "```sh\nsleep 9 & PID[$1]=$!\n```",
                "```sh\nmvn -pl \"!examples\"\n```",
                "```sh\nhearsay agent -bind=127.0.0.1:700$1\n```",
                "```properties\nserver.port=5000\n```"
            })
    void aTrapIsFound(String page) {
        assertEquals(1, problems(new TextFile("page.md", page)).count());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "```sh\ncurl 'localhost:7474/v1/members?status=alive#top'\n```",
                "```sh\nsleep 9 & echo $! $?\n```",
                "```sh\ncat <<'END'\n# a file\nEND\n```",
                "```yaml\n    seeds: [a] # a comment\n```"
            })
    void quotedTextAndFilesAreNoTrap(String page) {
        assertEquals(List.of(), problems(new TextFile("page.md", page)).toList());
    }

    private static Stream<String> problems(TextFile document) {
        return Stream.concat(Commands.thatZshMisreads(document), Commands.withAirPlaysPorts(document));
    }
}
