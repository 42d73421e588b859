package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.repository.Repository.TextFile;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WordingTest {
    private static final String LINK = "[the rules](../library/node/design/leases.md#voters)\n";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "A silent member may return.",
                "**Silent members** may return.",
                "* During a split, `a` writes *alone*.",
                "Use a [complete list](starting.md).",
                "| `x` | The member has ended |",
                "```sh\nls\n```\n## Look-ups\n```sh\nls\n```"
            })
    void aRetiredTermIsFoundInProse(String text) {
        assertEquals(1, Wording.retiredTerms(page(text)).count());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "The condition `damped` names it.",
                "```java\nresult.silent();\n```",
                "See [lookups](zones.md#look-ups).",
                "The API calls such a member *silent*.",
                "A tunnel silently drops packets until the handler has ended.",
                "Size the thread pool."
            })
    void namesMentionsAndOrdinaryWordsAreNotRetired(String text) {
        assertEquals(List.of(), Wording.retiredTerms(page(text)).toList());
    }

    @Test
    void aDesignNoteMayBeLinkedOnlyUnderSeeAlso() {
        assertEquals(1, linksIn("# Locks\n" + LINK));
        assertEquals(0, linksIn("# Locks\n## See also\n" + LINK));
        assertEquals(1, linksIn("## See also\n## Voters\n" + LINK));
    }

    private static long linksIn(String text) {
        return Wording.linksToDesignNotes(page(text)).count();
    }

    private static TextFile page(String text) {
        return new TextFile("page.md", text);
    }
}
