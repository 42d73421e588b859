package dev.hearsay.rules;

import dev.hearsay.repository.Repository.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rules of WRITING.md that a program can check. */
final class Wording {
    private record Retired(Pattern words, String instead) {
        Retired(String words, String instead) {
            this(Pattern.compile("(?i)\\b(" + words + ")\\b"), instead);
        }
    }

    /** A word that also has an ordinary meaning, as "pool" has, is listed only in phrases that exclude that meaning. */
    private static final List<Retired> RETIRED = List.of(
            new Retired("silent", "not responding"),
            new Retired("(member|instance|publisher)s? (that )?(has|have) ended|known to be gone", "confirmed dead"),
            new Retired("complete lists?", "authoritative list"),
            new Retired("(a|the) (network )?split(?! brain)|network splits", "network partition"),
            new Retired("maps? of owners", "shard assignment"),
            new Retired("(gossip|member|Serf) pools?|(joins?|leaves?) (a|the|its) pool", "cluster"),
            new Retired("damped|damping", "suppressed for flapping"),
            new Retired("guard (connection|stream)s?", "idle TCP connection"),
            new Retired("(on|off) the loop", "event loop"),
            new Retired("stems? from", "descends from"),
            new Retired("binds? names", "verify member names against certificates"),
            new Retired("look-ups?", "lookup"));

    private static final Pattern FENCED = Pattern.compile("(?ms)^ *```.*?^ *```$");

    /** Code, the target of a link, and a word that italics mark as mentioned. */
    private static final Pattern NOT_PROSE = Pattern.compile("`[^`]*`|]\\([^)]*\\)|(?<!\\*)\\*\\w[\\w -]*\\*(?!\\*)");

    private static final Pattern HEADING = Pattern.compile("#+ .*");
    private static final Pattern DESIGN_NOTE = Pattern.compile("]\\(([^):]*/design/[^)]*)\\)");

    private Wording() {}

    /** Names each retired term in a page's prose, with the term that has replaced it. */
    static Stream<String> retiredTerms(TextFile page) {
        return linesOutsideCode(page).stream()
                .map(line -> NOT_PROSE.matcher(line).replaceAll("|"))
                .flatMap(prose -> RETIRED.stream().flatMap(term -> uses(page, prose, term)));
    }

    private static Stream<String> uses(TextFile page, String prose, Retired term) {
        return term.words()
                .matcher(prose)
                .results()
                .map(use -> "%s should say '%s' instead of '%s'".formatted(page.path(), term.instead(), use.group()));
    }

    /** Names each link to a design note that does not stand directly under a heading "See also". */
    static Stream<String> linksToDesignNotes(TextFile page) {
        List<String> notes = new ArrayList<>();
        boolean seeAlso = false;
        for (String line : linesOutsideCode(page)) {
            if (HEADING.matcher(line).matches()) {
                seeAlso = line.endsWith("# See also");
            } else if (!seeAlso) {
                DESIGN_NOTE.matcher(line).results().forEach(link -> notes.add(link.group(1)));
            }
        }
        return notes.stream().map(note -> page.path() + " may link to " + note + " only under 'See also'");
    }

    private static List<String> linesOutsideCode(TextFile page) {
        return FENCED.matcher(page.content()).replaceAll("").lines().toList();
    }
}
