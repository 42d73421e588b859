package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.repository.Repository.TextFile;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DocumentsTest {
    @Test
    void aFigureForAnIdleNodeIsFound() {
        assertTrue(Documents.statesIdleCost("An idle node sends 125 bytes a second."));
        assertFalse(Documents.statesIdleCost("A node keeps 3 idle streams."));
        assertFalse(Documents.statesIdleCost("The uplink carries 500 kB/s."));
    }

    @Test
    void aReleaseIsToldFromAQuantityAndFromAnotherProgramsVersion() {
        assertTrue(Documents.namesRelease("Releases up to 0.6 refuse the file."));
        assertTrue(Documents.namesRelease("It needs 0.7.0 or later."));
        assertTrue(Documents.namesRelease("An earlier release skips it."));
        assertFalse(Documents.namesRelease("A pause of 0.5 s costs up to 0.1 % of 0.25 rounds."));
        assertFalse(Documents.namesRelease("It is tested with memberlist 0.5.1."));
    }

    @Test
    void aModuleThatTheArchitectureOmitsIsFound() {
        assertEquals(
                1,
                Documents.modules("only `core` here", List.of("core", "wire")).size());
    }

    @Test
    void aTypeThatDoesNotExistIsFoundInTables() {
        Set<String> known = Set.of("Node", "Config");
        assertEquals(List.of(), table("| x | `Node`, `Config.Builder`, `mvn verify`, `docs/` |", known));
        assertEquals(1, table("| x | `Nod" + "dy` |", known).size());
        assertEquals(1, table("| x | `Gone.method()` |", known).size());
    }

    @Test
    void aTestThatDoesNotExistIsFound() {
        List<TextFile> java = List.of(new TextFile("a/ATest.java", "class ATest {\n    void it_holds() {}\n}\n"));
        assertEquals(List.of(), Documents.tests(List.of(new TextFile("x.md", "so (`ATest.it_holds`)")), java));
        assertEquals(
                1,
                Documents.tests(List.of(new TextFile("x.md", "`ATest.it_held`")), java)
                        .size());
        assertEquals(
                1,
                Documents.tests(List.of(new TextFile("x.md", "`BTest.it_holds`")), java)
                        .size());
    }

    @Test
    void theFirstBlockOfALanguageIsFound() {
        assertEquals(
                Optional.of("b\n"), Documents.firstBlock("```sh\na\n```\n```java\nb\n```\n```java\nc\n```\n", "java"));
        assertTrue(Documents.firstBlock("none", "java").isEmpty());
    }

    private static List<String> table(String row, Set<String> known) {
        return Documents.types(new TextFile("ARCHITECTURE.md", row), known);
    }
}
