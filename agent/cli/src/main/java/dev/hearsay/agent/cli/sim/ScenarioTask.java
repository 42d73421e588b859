package dev.hearsay.agent.cli.sim;

import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.experiment.scenario.Scenario;
import dev.hearsay.experiment.scenario.ScenarioFile;
import dev.hearsay.experiment.scenario.ScenarioSource;
import dev.hearsay.experiment.scenario.Variation;
import dev.hearsay.gossipsub.sim.Attack;
import dev.hearsay.gossipsub.sim.AttackRun;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that takes a scenario, and flags that change it. */
abstract class ScenarioTask extends SimTask {

    private static final String STANDARD_INPUT = "-";

    @Option(
            names = "-seed",
            order = 1,
            paramLabel = "N",
            description = "The random seed. Default: the scenario's own, or 1.")
    String seed = "";

    @Option(
            names = "-set",
            order = 2,
            paramLabel = "PATH=VALUE",
            description =
                    "Overrides a value of the scenario, such as network.loss=5%% or faults.0.at=90s. May be repeated.")
    private final List<String> variations = new ArrayList<>();

    @Option(names = "-members", order = 3, paramLabel = "N", description = "Short for -set cluster.members=N.")
    private String members = "";

    @Option(names = "-duration", order = 4, paramLabel = "TIME", description = "Short for -set duration=TIME.")
    private String duration = "";

    @Option(
            names = "-watch",
            order = 5,
            paramLabel = "NAME",
            description = "The member whose history the report shows, such as n7. Short for -set cluster.watch=NAME.")
    private String watch = "";

    @Parameters(
            arity = "0..*",
            hideParamSyntax = true,
            paramLabel = "SCENARIO",
            description = {
                "A file, '-' for the standard input, or the name of one that comes with Hearsay (hearsay sim list)."
            })
    private final List<String> words = new ArrayList<>();

    ScenarioTask(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Returns the only argument. */
    final String word() throws UsageException {
        if (words.size() != 1) {
            throw new UsageException("one scenario must be given: a file, '-', or a name of 'hearsay sim list'; not "
                    + (words.isEmpty() ? "none" : words.size()));
        }
        return words.get(0);
    }

    /** Reads the scenario, and applies the variations. */
    final Scenario scenario() throws UsageException, IOException {
        ScenarioSource source = source(word());
        return ScenarioFile.read(source.name(), source.text(), variations());
    }

    private static ScenarioSource source(String word) throws IOException, UsageException {
        try {
            return word.equals(STANDARD_INPUT)
                    ? ScenarioSource.read("standard input", System.in)
                    : ScenarioSource.of(word);
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }

    /** Returns the variations. The short forms come first, so that {@code -set} overrides them. */
    final List<Variation> variations() throws UsageException {
        List<Variation> all = new ArrayList<>();
        shortForm(all, "cluster.members", members);
        shortForm(all, "duration", duration);
        shortForm(all, "cluster.watch", watch);
        for (String text : variations) {
            try {
                all.add(Variation.parse(text));
            } catch (IllegalArgumentException e) {
                throw UsageException.invalid("-set", text, "must be PATH=VALUE, such as network.loss=5%");
            }
        }
        return all;
    }

    /** Returns the GossipSub attack that is asked for, unless the argument names something else or a file. */
    final Optional<AttackReport> attack() throws UsageException {
        Optional<Attack> attack = Attack.named(word());
        if (attack.isEmpty() || Files.exists(Path.of(word()))) {
            return Optional.empty();
        }
        if (!variations.isEmpty() || !watch.isEmpty()) {
            throw new UsageException(word() + " takes no -set or -watch: only -members, -duration and -seed change it");
        }
        int peers = members.isEmpty() ? AttackRun.HONEST_PEERS : FlagValues.number("-members", members, 2, 10_000);
        Duration time =
                duration.isEmpty() ? Duration.ofSeconds(AttackRun.SECONDS) : FlagValues.duration("-duration", duration);
        if (time.toNanosPart() != 0 || time.compareTo(Duration.ofDays(1)) > 0) {
            throw UsageException.invalid("-duration", duration, "must be whole seconds, from 1s to 24h");
        }
        long chosen = seed.isEmpty() ? 1 : FlagValues.seed("-seed", seed);
        return Optional.of(new AttackReport(attack.get(), peers, (int) time.toSeconds(), chosen));
    }

    private static void shortForm(List<Variation> all, String path, String value) {
        if (!value.isEmpty()) {
            all.add(new Variation(path, value));
        }
    }

    /** Returns the seed of {@code -seed}, or else the scenario's. */
    final long seed(Scenario scenario) throws UsageException {
        return seed.isEmpty() ? scenario.seed() : FlagValues.seed("-seed", seed);
    }
}
