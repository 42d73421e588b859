package dev.hearsay.bench.detection;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The results of {@link Peers} as Markdown: the figures, then versions and settings. */
final class PeersTable {
    private PeersTable() {}

    static String text(List<IsolatedTrial> trials) {
        StringBuilder text = new StringBuilder("\n" + caption() + "\n\n");
        text.append(row("", Arrays.stream(Figure.values()).map(figure -> figure.title)));
        text.append("|---".repeat(Figure.values().length + 1)).append("|\n");
        for (IsolatedTrial trial : trials) {
            text.append(row(
                    trial.system.title,
                    Arrays.stream(Figure.values()).map(trial::values).map(PeersTable::cell)));
        }
        text.append("\n| | version | settings | samples per column |\n|---|---|---|---|\n");
        for (IsolatedTrial trial : trials) {
            String samples = Arrays.stream(Figure.values())
                    .map(figure -> String.valueOf(trial.values(figure).size()))
                    .collect(Collectors.joining(", "));
            text.append(row(trial.system.title, Stream.of(trial.version, trial.system.settings, samples)));
        }
        return text.toString();
    }

    static String caption() {
        return String.format(
                Locale.ROOT,
                "%d members on loopback, %d cores, Java %s. Median and range; less is better.",
                Trial.WATCHERS + 1,
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("java.version"));
    }

    private static String row(String head, Stream<String> cells) {
        return cells.collect(Collectors.joining(" | ", "| " + head + " | ", " |\n"));
    }

    private static String cell(List<Double> values) {
        return values.isEmpty() ? "not measured" : Spread.of(values).toString();
    }
}
