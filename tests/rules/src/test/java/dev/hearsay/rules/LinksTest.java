package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.repository.Repository.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LinksTest {
    private static final TextFile THERE =
            new TextFile("docs/there.md", "# A `node`'s end\n## Part\n## Part\n```sh\n# comment\n```\n");

    @TempDir
    Path root;

    @Test
    void aLinkToAMissingFileIsFound() throws IOException {
        Files.createFile(root.resolve("LICENSE"));
        assertEquals(0, dead("[x](there.md) [y](https://example.com/z) [z](../LICENSE)"));
        assertEquals(0, dead("```java\nlist[0](gone.md)\n```\n"));
        assertEquals(2, dead("[x](docs/there.md) [y](LICENSE)"));
    }

    @Test
    void aLinkToAMissingHeadingIsFound() {
        assertEquals(0, dead("# Here\n[x](there.md#a-nodes-end) [y](there.md#part-1) [z](#here)"));
        assertEquals(3, dead("[x](there.md#comment) [y](there.md#part-2) [z](#part)"));
    }

    @Test
    void aMissingPageIsFoundInCode() {
        TextFile code =
                new TextFile("A.java", "// docs/there.md#part, docs/gone.md, https://example.com/docs/other.md");
        assertEquals(
                List.of("A.java names docs/gone.md, which does not exist."),
                new Links(root, List.of(THERE)).deadMentions(code).toList());
    }

    private long dead(String content) {
        TextFile document = new TextFile("docs/here.md", content);
        return new Links(root, List.of(THERE, document)).deadLinks(document).count();
    }
}
