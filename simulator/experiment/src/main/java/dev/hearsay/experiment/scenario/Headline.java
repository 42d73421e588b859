package dev.hearsay.experiment.scenario;

import dev.hearsay.experiment.run.Metric;
import dev.hearsay.experiment.run.RunResult;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sentence in which a scenario states its result. {@code {members}} and {@code {METRIC}} stand for a run's figures. */
public final class Headline {
    private static final String KEY = "headline";
    private static final String MEMBERS = "members";
    private static final Pattern PLACE = Pattern.compile("\\{([^{}]*)}");

    private Headline() {}

    /**
     * Returns the sentence with its figures. If one of them is unfinished, the sentence would claim an end that has not come, so
     * another says that instead. Empty if the scenario has no headline, or the run has failed otherwise.
     */
    public static Optional<String> of(RunResult result) {
        String form;
        try {
            YamlTree tree = YamlTree.read(result.scenario(), result.text());
            form = read(Section.of(new Problems(tree), tree.root(), ""));
        } catch (ScenarioException notYaml) {
            return Optional.empty();
        }
        Optional<String> unfinished = PLACE.matcher(form)
                .results()
                .map(place -> place.group(1))
                .filter(name -> Metric.named(name).isLowerBound(result.metrics()))
                .findFirst();
        if (unfinished.isPresent() && result.violation().isEmpty()) {
            return unfinished.map(name -> "A measurement has not finished: " + name + " " + figure(name, result) + ".");
        }
        return form.isEmpty() || !result.passed()
                ? Optional.empty()
                : Optional.of(PLACE.matcher(form)
                        .replaceAll(place -> Matcher.quoteReplacement(figure(place.group(1), result))));
    }

    private static String figure(String name, RunResult result) {
        if (name.equals(MEMBERS)) {
            return Metric.Unit.COUNT.show(result.members());
        }
        return result.metrics().containsKey(name) ? Metric.named(name).show(result.metrics()) : "(unknown)";
    }

    static String read(Section root) {
        String form = root.value(KEY, "", Quantity.TEXT).strip();
        PLACE.matcher(form)
                .results()
                .map(place -> place.group(1))
                .filter(name -> !name.equals(MEMBERS) && Metric.find(name) == null)
                .forEach(name -> root.problem(
                        KEY, "there is no metric '" + name + "'" + Section.nearest(name, Metric.ALL.keySet())));
        return form;
    }
}
