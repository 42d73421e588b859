package dev.hearsay.agent.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.config.Setting;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** The pages of the manual say what the commands' help says. */
class ManualTest {
    private final Cli cli = new Cli(System.out, System.err);
    private final Map<String, String> pages = new Manual(cli).pages();

    @Test
    void eachCommandHasAPage() {
        TreeSet<String> names = new TreeSet<>(pages.keySet());
        names.removeIf(name -> name.startsWith("hearsay-sim-"));
        TreeSet<String> commands = new TreeSet<>();
        commands.add("hearsay");
        cli.commands().keySet().forEach(name -> commands.add("hearsay-" + name));
        assertEquals(commands, names);
        assertTrue(pages.containsKey("hearsay-sim-run"), "those of the simulator, too");
    }

    @Test
    void aPageHasEachFlagThatHelpShows() {
        OptionSpec[] shown = new CommandLine(cli.commands().get("agent"))
                .getCommandSpec().options().stream()
                        .filter(option -> !option.hidden())
                        .toArray(OptionSpec[]::new);
        assertTrue(shown.length > Setting.values().length / 2, "the agent's flags are read");
        for (OptionSpec option : shown) {
            String flag = option.names()[0].replace("-", "\\-");
            assertTrue(pages.get("hearsay-agent").contains(flag), option.names()[0]);
        }
        assertFalse(pages.get("hearsay-agent").contains("stop\\-with\\-parent"), "a hidden flag stays hidden");
    }

    @Test
    void whatIsTypedStandsThereAsItIsTyped() {
        ManPage page = new ManPage("x", "does", "release");
        page.paragraph(".hidden 'quoted' ~user \\ -flag");
        assertTrue(page.text().endsWith("\n\\&.hidden \\(aqquoted\\(aq \\(tiuser \\e \\-flag\n"), page.text());
    }

    @Test
    void percentSignsAreThoseOfTheHelp() {
        assertTrue(pages.get("hearsay-sim-run").contains("network.loss=5% or"), pages.get("hearsay-sim-run"));
    }

    @Test
    void eachPageSaysInOneLineWhatItsCommandDoes() {
        Stream.of("hearsay", "hearsay-keygen", "hearsay-sim-run").forEach(name -> {
            String line = pages.get(name)
                    .lines()
                    .skip(1)
                    .dropWhile(each -> !each.startsWith(".SH"))
                    .skip(1)
                    .findFirst()
                    .orElseThrow();
            // The form that whatis and apropos read.
            assertTrue(line.startsWith(name.replace("-", "\\-") + " \\- "), line);
        });
    }
}
