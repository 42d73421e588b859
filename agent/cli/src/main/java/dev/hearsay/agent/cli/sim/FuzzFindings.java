package dev.hearsay.agent.cli.sim;

import dev.hearsay.experiment.fuzz.Finding;
import dev.hearsay.experiment.fuzz.FindingFiles;
import dev.hearsay.experiment.fuzz.Reducer;
import dev.hearsay.experiment.fuzz.Runner;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Saves each finding at once, so that a stopped run loses none, and later replaces it with the reduced scenario. */
final class FuzzFindings {
    /** The most runs spent on reducing one finding. A guess; {@code -reduce} limits the time as well. */
    private static final int MAX_REDUCING_RUNS = 5_000;

    private final Runner runner;
    private final Duration reducing;
    private final String switchOn;
    private final Path folder;
    private final PrintStream out;
    private final FuzzLine line;
    private final List<Finding> saved = new CopyOnWriteArrayList<>();
    private int reported;

    /** @param switchOn the value of {@code -switch-on}, which the replay of a survivable run needs too */
    FuzzFindings(Runner runner, Duration reducing, String switchOn, Path folder, PrintStream out, FuzzLine line) {
        this.runner = runner;
        this.reducing = reducing;
        this.switchOn = switchOn;
        this.folder = folder;
        this.out = out;
        this.line = line;
    }

    /** Writes the finding as it is. Any thread may call this, one at a time. */
    void save(Finding finding) {
        if (finding.isSurvivable()) {
            writeSurvivable(saved.size() + 1, finding);
        } else {
            write(
                    saved.size() + 1,
                    finding,
                    new Reducer.Reduced(finding.text(), finding.seed(), finding.failure(), 0, false));
        }
        saved.add(finding);
    }

    /** Reduces, rewrites and prints the findings that were saved since the last call. */
    void report() {
        while (reported < saved.size()) {
            Finding finding = saved.get(reported++);
            String text = finding.isSurvivable() ? survivableText(finding) : reduce(reported, finding);
            line.clear();
            out.println();
            out.print(text);
            out.flush();
        }
    }

    private String reduce(int number, Finding finding) {
        Reducer.Reduced reduced =
                Reducer.reduce(runner, finding, reducing, reducing.isZero() ? 0 : MAX_REDUCING_RUNS, line::reducing);
        return FindingFiles.text(write(number, finding, reduced).toString(), finding, reduced);
    }

    private String survivableText(Finding finding) {
        return finding.failure().message() + "\nTo see it again:\n    hearsay sim fuzz -only=survivable -seed="
                + finding.seed()
                + " -first=" + finding.number() + " -runs=1" + (switchOn.isEmpty() ? "" : " -switch-on=" + switchOn)
                + " -out=\"$(mktemp -d)\"\n";
    }

    private void writeSurvivable(int number, Finding finding) {
        try {
            Files.createDirectories(folder);
            Files.writeString(folder.resolve("finding-" + number + ".txt"), survivableText(finding));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path write(int number, Finding finding, Reducer.Reduced reduced) {
        try {
            return FindingFiles.write(folder, number, finding, reduced);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
