package dev.hearsay.agent.cli.sim;

import dev.hearsay.agent.Terminal;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.experiment.sweep.LocalEngine;
import dev.hearsay.experiment.validation.Section;
import dev.hearsay.experiment.validation.Trials;
import dev.hearsay.experiment.validation.Validation;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hearsay sim validate}. */
@Command(
        name = "sim validate",
        sortOptions = false,
        customSynopsis = "hearsay sim validate [options]",
        description = {
            "",
            "Repeats published experiments on gossip in the simulator, and writes tables of measured and published values, with the reasons for differences. With all sections it takes minutes on all cores.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay sim validate --quick",
            "  hearsay sim validate --section demers --section phi",
            "  hearsay sim validate --summary --out docs/reference/validation.md"
        })
final class SimValidateCommand extends SimTask {
    private static final long DEFAULT_SEED = 1;

    @Option(
            names = "-out",
            order = 1,
            paramLabel = "FILE",
            description = "Where to write the page. Default: the output.")
    private String file = "";

    @Option(
            names = "-quick",
            order = 2,
            description = "Takes seconds instead of minutes, with rough figures and small clusters.")
    private boolean quick;

    @Option(
            names = "-section",
            order = 3,
            paramLabel = "NAME",
            description = "Only this section; may be given more than once. An unknown name lists all.")
    private final List<String> names = new ArrayList<>();

    @Option(names = "-seed", order = 4, paramLabel = "N", description = "The random seed. Default: 1.")
    private String seed = "" + DEFAULT_SEED;

    @Option(
            names = "-threads",
            order = 5,
            paramLabel = "N",
            description = "How many runs at once, which does not affect the results. Default: one for each core.")
    private String threads = "" + Runtime.getRuntime().availableProcessors();

    @Option(names = "-summary", order = 6, description = "Writes only sample figures, grouped by whether they agree.")
    private boolean summary;

    SimValidateCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    int run() throws UsageException, IOException {
        List<Section> sections = sections();
        long number = FlagValues.seed("-seed", seed);
        int atOnce = FlagValues.number("-threads", threads, 1, LocalEngine.MAX_THREADS);
        String page;
        try (ValidationLine line = new ValidationLine(err, Terminal.err(), sections.size(), System::nanoTime);
                Trials trials = new Trials(quick, number, atOnce, line)) {
            page = summary
                    ? Validation.summary(sections, trials, command(number))
                    : Validation.page(sections, trials, command(number));
        }
        if (file.isEmpty()) {
            out.print(page);
            return PASSED;
        }
        try {
            Files.writeString(Path.of(file), page, StandardCharsets.UTF_8);
        } catch (IOException e) {
            // Print the page, which took minutes to make.
            out.print(page);
            throw e;
        }
        out.println("Written: " + file);
        return PASSED;
    }

    private List<Section> sections() throws UsageException {
        List<Section> sections = new ArrayList<>();
        for (String name : names) {
            sections.add(FlagValues.read("-section", name, Validation::section));
        }
        return sections.isEmpty() ? Validation.sections() : sections;
    }

    /** Returns the command that reproduces the page. It leaves out {@code -threads}, which does not affect the results. */
    private String command(long number) {
        StringBuilder text = new StringBuilder("hearsay sim validate");
        names.forEach(name -> text.append(" --section ").append(name));
        text.append(summary ? " --summary" : "");
        text.append(quick ? " --quick" : "");
        text.append(number == DEFAULT_SEED ? "" : " --seed " + number);
        return text.append(file.isEmpty() ? "" : " --out " + file).toString();
    }
}
