package dev.hearsay.agent.cli.sim;

import dev.hearsay.agent.Terminal;
import dev.hearsay.agent.cli.args.FlagValues;
import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.experiment.fuzz.Fuzzer;
import dev.hearsay.experiment.fuzz.RandomScenario;
import dev.hearsay.experiment.fuzz.Runner;
import dev.hearsay.experiment.fuzz.SimulatorRunner;
import dev.hearsay.experiment.fuzz.SurvivableRunner;
import dev.hearsay.experiment.run.Metric.Unit;
import dev.hearsay.experiment.survivable.SwitchedOff;
import dev.hearsay.experiment.sweep.LocalEngine;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code hearsay sim fuzz}. */
@Command(
        name = "sim fuzz",
        sortOptions = false,
        customSynopsis = "hearsay sim fuzz [options]",
        description = {
            "",
            "Makes random runs of two kinds. Survivable runs have deploys and at most one fault, and must lose nothing. "
                    + "Unrestricted scenarios have clusters of any kind, with overlapping faults and operators' actions. "
                    + "Workloads check the promises of the library. All invariants are checked after every "
                    + "input, and in the end all members must agree. A failing scenario is shrunk and saved. "
                    + "A table at the end shows how often each promise was checked, and how often it was excused.",
            ""
        },
        footer = {
            "",
            "Examples:",
            "  hearsay sim fuzz -runs=200",
            "  hearsay sim fuzz -only=survivable -runs=200",
            "  hearsay sim fuzz -minutes=60 -keep-going -out=findings",
            "",
            "Exits with 0 if nothing went wrong, 2 if something did, 1 if the input is invalid."
        })
final class SimFuzzCommand extends SimTask {
    /** The limit of {@code -runs}. It also stands for no limit, as no machine gets that far. */
    static final int MAX_RUNS = 1_000_000_000;

    private static final int DEFAULT_RUNS = 1_000;
    /** The limit of {@code -minutes}: about ten weeks. A guess. */
    private static final int MAX_MINUTES = 100_000;

    /** A random seed stays below this, so that it is easy to type. */
    private static final int SEEDS = 1_000_000;

    @Option(
            names = "-runs",
            order = 1,
            paramLabel = "N",
            description = "Maximum number of runs of each kind. Default: 1000, or no limit with -minutes.")
    private String runs = "";

    @Option(
            names = "-minutes",
            order = 2,
            paramLabel = "N",
            description = "After this, no further scenario begins. 0: as many as -runs says. Default: 0.")
    private String minutes = "0";

    @Option(
            names = "-seed",
            order = 3,
            paramLabel = "N",
            description = "Determines all scenarios. Default: a random seed, which is printed.")
    private String seed = "";

    @Option(
            names = "-members",
            order = 4,
            paramLabel = "N",
            description = "Maximum size of an unrestricted cluster, 2 to 1000. Default: 50.")
    private String members = "50";

    @Option(
            names = "-threads",
            order = 5,
            paramLabel = "N",
            description = "How many scenarios run at the same time. Default: one for each processor.")
    private String threads = "";

    @Option(
            names = "-keep-going",
            order = 6,
            description = "Goes on after the first failure, and reports the first of each kind as it is found.")
    private boolean keepGoing;

    @Option(
            names = "-reduce",
            order = 7,
            paramLabel = "TIME",
            description = "How long to shrink each failure; 0: not at all. Default: 2m.")
    private String reduce = "2m";

    @Option(
            names = "-out",
            order = 8,
            paramLabel = "DIR",
            description = "Folder for failures, created at the first one. Default: findings.")
    private String folder = "findings";

    @Option(
            names = "-workloads",
            order = 9,
            paramLabel = "A,B",
            completionCandidates = WorkloadNames.class,
            description = "What the scenarios run: ${COMPLETION-CANDIDATES}. Implies -only=unrestricted. Default: all.")
    private String workloads = "";

    @Option(
            names = "-only",
            order = 10,
            paramLabel = "KIND",
            description = "One kind of runs: survivable or unrestricted. Default: both.")
    private String only = "";

    @Option(
            names = "-first",
            order = 11,
            paramLabel = "N",
            description = "The number of the first run among those of the seed. Default: 0.")
    private String first = "0";

    @Option(
            names = "-switch-on",
            order = 12,
            paramLabel = "A,B",
            description =
                    "Also draws these survivable cases, which are known to fail, or all of them with 'all'. Default: none.")
    private String switchOn = "";

    @Parameters(arity = "0..*", hidden = true)
    private final List<String> words = new ArrayList<>();

    private final Runner runner;

    SimFuzzCommand(PrintStream out, PrintStream err) {
        this(out, err, new SimulatorRunner());
    }

    SimFuzzCommand(PrintStream out, PrintStream err, Runner runner) {
        super(out, err);
        this.runner = runner;
    }

    @Override
    int run() throws UsageException, IOException {
        Fuzzer.Plan plan = plan();
        Duration reducing = FlagValues.durationOrZero("-reduce", reduce);
        SwitchedOff off = switchedOff();
        Fuzzer.Runners runners = runners(off);
        int firstPlace = FlagValues.number("-first", first, 0, MAX_RUNS);
        Path kept = Path.of(folder);
        if (Files.exists(kept.resolve("finding-1.yaml")) || Files.exists(kept.resolve("finding-1.txt"))) {
            throw UsageException.invalid("-out", folder, "has findings already, which are not replaced");
        }
        out.println("Seed " + plan.seed()
                + (runners.unrestricted() == null ? "" : ", at most " + plan.members() + " members"));
        try (FuzzLine line = new FuzzLine(err, Terminal.err(), plan.runs(), System::nanoTime)) {
            FuzzFindings findings = new FuzzFindings(runner, reducing, switchOn, kept, out, line);
            Fuzzer fuzzer = new Fuzzer(runners, plan, firstPlace, findings::save);
            Fuzzer.Result result = fuzzer.run(state -> {
                if (keepGoing) {
                    findings.report();
                }
                line.at(state);
            });
            findings.report();
            line.clear();
            fuzzer.coverage().table().forEach(out::println);
            if (runners.survivable() != null) {
                out.println("Left out, because they exceed the manual's limits: " + String.join(", ", off.limits()));
            }
            if (runners.survivable() != null && !off.names().isEmpty()) {
                out.println("Switched off, because they are known to fail (see -switch-on): "
                        + String.join(", ", off.names()));
            }
            out.println(summary(result, runners));
            return result.findings().isEmpty() ? PASSED : FAILED;
        } catch (UncheckedIOException e) {
            throw new IOException(e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw (IOException) new InterruptedIOException("interrupted").initCause(e);
        }
    }

    private Fuzzer.Plan plan() throws UsageException {
        if (!words.isEmpty()) {
            throw new UsageException("'" + words.get(0) + "': scenarios are made here, none can be given");
        }
        int time = FlagValues.number("-minutes", minutes, 0, MAX_MINUTES);
        long most =
                runs.isEmpty() ? (time == 0 ? DEFAULT_RUNS : MAX_RUNS) : FlagValues.number("-runs", runs, 1, MAX_RUNS);
        return new Fuzzer.Plan(
                seed(),
                most,
                Duration.ofMinutes(time),
                FlagValues.number("-members", members, RandomScenario.FEWEST, RandomScenario.MOST),
                threads.isEmpty()
                        ? Runtime.getRuntime().availableProcessors()
                        : FlagValues.number("-threads", threads, 1, LocalEngine.MAX_THREADS),
                keepGoing,
                workloads());
    }

    private Fuzzer.Runners runners(SwitchedOff off) throws UsageException {
        if (!List.of("", "survivable", "unrestricted").contains(only)) {
            throw UsageException.invalid("-only", only, "must be survivable or unrestricted");
        }
        boolean unrestricted = !only.equals("survivable");
        boolean survivable = !only.equals("unrestricted") && workloads.isEmpty();
        if (!unrestricted && !survivable) {
            throw UsageException.invalid("-workloads", workloads, "applies only to unrestricted runs");
        }
        if (!survivable && !switchOn.isEmpty()) {
            throw UsageException.invalid("-switch-on", switchOn, "applies only to survivable runs");
        }
        return new Fuzzer.Runners(unrestricted ? runner : null, survivable ? new SurvivableRunner(off) : null);
    }

    private SwitchedOff switchedOff() {
        SwitchedOff listed = SwitchedOff.listed();
        if (switchOn.isEmpty()) {
            return listed;
        }
        List<String> asked = switchOn.equals("all") ? listed.names() : List.of(switchOn.split(",", -1));
        // A script that names a case must keep working after the case is fixed.
        asked.stream()
                .filter(name -> !listed.names().contains(name))
                .forEach(name -> err.println("Warning: '" + name + "' is not switched off, so -switch-on ignores it"));
        return listed.except(asked);
    }

    private List<String> workloads() throws UsageException {
        List<String> known = RandomScenario.workloads();
        if (workloads.isEmpty()) {
            return known;
        }
        List<String> asked = Arrays.stream(workloads.split(",", -1))
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .toList();
        if (!known.containsAll(asked)) {
            throw UsageException.invalid("-workloads", workloads, "must be some of " + String.join(", ", known));
        }
        return asked;
    }

    /** Supplies the names for the help. */
    static final class WorkloadNames implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return RandomScenario.workloads().iterator();
        }
    }

    private long seed() throws UsageException {
        return seed.isEmpty() ? new SecureRandom().nextInt(SEEDS) : FlagValues.seed("-seed", seed);
    }

    private String summary(Fuzzer.Result result, Fuzzer.Runners runners) {
        Fuzzer.State state = result.state();
        int found = result.findings().size();
        String failed = found == 0
                ? "nothing went wrong"
                : (found == 1 ? "1 failure" : found + " kinds of failures") + ", in " + folder;
        String count = Unit.COUNT.show((double) state.runs());
        return (runners.unrestricted() == null ? "" : count + " scenarios, ")
                + (runners.survivable() == null ? "" : count + " survivable runs, ")
                + Unit.SECONDS.show(Math.rint(state.virtualSeconds()))
                + " of virtual time, " + Unit.COUNT.show((double) state.inputs()) + " inputs in "
                + Unit.SECONDS.show(Math.rint(state.seconds())) + ": " + failed;
    }
}
