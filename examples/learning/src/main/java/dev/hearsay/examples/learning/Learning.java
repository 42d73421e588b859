package dev.hearsay.examples.learning;

import dev.hearsay.examples.learning.Results.Way;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The example's command. */
@Command(
        name = "examples/learning/run",
        showDefaultValues = true,
        sortOptions = false,
        description =
                "Five members learn to classify images, each on six of the ten classes and at its own speed. Two are killed halfway. "
                        + "The run ends with a table and a plot, beside training alone and with a server.")
public final class Learning implements Callable<Integer> {
    static final int MEMBERS = 5;
    static final int SURVIVORS = 3;
    static final Speeds SPEEDS = Speeds.WITHIN_A_FIFTH;

    @Option(names = "--java", description = "Uses the Java trainer in virtual time, even if PyTorch is there.")
    private boolean java;

    @Option(
            names = "--generated",
            description = "Uses the Java trainer on generated images, even if the data is there.")
    private boolean generated;

    @Option(names = "--python", paramLabel = "PROGRAM", description = "A Python with torch, numpy and safetensors.")
    private String python = "python3";

    @Option(names = "--data", paramLabel = "FOLDER", description = "The four .gz files of Fashion-MNIST.")
    private Path data = Images.FASHION_MNIST;

    @Option(names = "--epochs", paramLabel = "N", description = "How often a member goes through its data.")
    private int epochs = 10;

    @Option(names = "--seed", paramLabel = "N", description = "Decides the shares and the first weights.")
    private long seed = 1;

    @Option(names = "--plot", paramLabel = "FILE", description = "Where to write the plot, as SVG.")
    private Path plot = Path.of("learning.svg");

    @Option(names = "--keep", description = "Keeps the agents and their dashboard until Ctrl-C. Only with PyTorch.")
    private boolean keep;

    @Option(
            names = {"-h", "-help", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    boolean help;

    private final PrintStream out;
    private final Path root;

    /** Makes the command for the checkout at {@code root}. */
    Learning(PrintStream out, Path root) {
        this.out = out;
        this.root = root.toAbsolutePath().normalize();
    }

    public static void main(String[] args) {
        System.exit(new CommandLine(new Learning(System.out, Path.of(System.getProperty("hearsay.root", ""))))
                .execute(args));
    }

    @Override
    public Integer call() throws InterruptedException {
        try {
            if (epochs < 2) {
                throw new IOException("--epochs must be 2 or more");
            }
            boolean hasData = Images.areIn(data);
            if (!hasData && !data.equals(Images.FASHION_MNIST)) {
                throw new IOException("Fashion-MNIST is not in " + data);
            }
            if (generated || !hasData) {
                out.println(
                        "The images are generated. For real ones, install Debian's dataset-fashion-mnist or use --data.");
                inVirtualTime(Images.generate(3000, 1000));
            } else if (java || !hasPyTorch()) {
                inVirtualTime(Images.read(data));
            } else {
                withPyTorch();
            }
            return 0;
        } catch (IOException e) {
            System.err.println("learning: " + (e.getClass() == IOException.class ? e.getMessage() : e));
            return 1;
        }
    }

    private boolean hasPyTorch() throws InterruptedException {
        String missing = PyTorchRun.whatIsMissing(python);
        if (!missing.isEmpty()) {
            out.println(python + " cannot run train.py (" + missing + "), so the Java trainer runs instead.");
        }
        return missing.isEmpty();
    }

    private void inVirtualTime(Images images) throws IOException {
        Results results = new Results(out, epochs, SURVIVORS);
        Plan plan = new Plan(images, MEMBERS, Shares.SIX_CLASSES, SPEEDS, Plan.Schedule.ofEpochs(epochs), seed);
        out.println("Five Java trainers gossip in virtual time. n3 and n4 crash after epoch " + epochs / 2 + ".");
        SimulatedRun.run(plan, Fault.TWO_KILLED, model -> model, results.of(Way.GOSSIP));
        out.println("One member trains alone. Then all five train with a server, and none is killed.");
        Baselines.alone(plan, 0, results.of(Way.ALONE));
        Baselines.server(plan, results.of(Way.SERVER));
        show(results);
    }

    private void withPyTorch() throws IOException, InterruptedException {
        Results results = new Results(out, epochs, SURVIVORS);
        String script = root.resolve("examples/learning/train.py").toString();
        List<String> trainer = List.of(python, script, "--data=" + data, "--epochs=" + epochs, "--seed=" + seed);
        try (PyTorchRun run = new PyTorchRun(root, trainer, epochs, out)) {
            Runtime.getRuntime().addShutdownHook(new Thread(run::close));
            out.println("Starting five agents. The first start builds them, which takes a minute.");
            run.startAgents();
            out.println("Five PyTorch trainers gossip.");
            run.gossip(results);
            out.println("The same trainers use the all-reduce of torch.distributed.");
            run.allReduce(results);
            out.println("One member trains alone. Then all five train with a server, and none is killed.");
            run.baselines(results);
            show(results);
            if (keep) {
                out.println("Ctrl-C ends the agents.");
                Thread.currentThread().join();
            }
        }
    }

    private void show(Results results) throws IOException {
        out.print("\n" + results.table());
        Files.writeString(plot, results.plot());
        out.println("\nPlot: " + plot);
    }
}
