package dev.hearsay.planted;

import dev.hearsay.experiment.fuzz.RandomScenario;
import dev.hearsay.experiment.workload.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A patch with its header, which {@code run --help} describes. An absent field is empty. */
record Fault(Path patch, String promise, Pattern expected, String test, String first, List<String> files) {
    private static final Pattern PRODUCT = Pattern.compile("(library|integrations|extras|agent)/.*/src/main/java/.*");

    static Fault read(Path patch) throws IOException {
        List<String> lines = Files.readAllLines(patch);
        Fault fault = new Fault(
                patch,
                field(lines, "Promise"),
                Pattern.compile(field(lines, "Expect")),
                field(lines, "Test"),
                field(lines, "Try"),
                after(lines, "+++ b/").toList());
        require(!fault.promise.isEmpty() && !fault.expected.pattern().isEmpty(), "it needs Promise and Expect");
        require(
                !fault.files.isEmpty() && fault.files.stream().allMatch(PRODUCT.asMatchPredicate()),
                "it must change the product, and neither the simulator nor a test");
        if (fault.test.isEmpty() && !fault.survivable()) {
            require(promises().contains(fault.promise), fault.promise + " is no constant of Promise");
            require(
                    RandomScenario.workloads().contains(fault.workload()),
                    "its folder must be one of " + RandomScenario.workloads());
        }
        return fault;
    }

    static List<String> promises() {
        return Stream.of(Promise.values()).map(Promise::name).toList();
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    String workload() {
        return patch.getParent().getFileName().toString();
    }

    /** Whether survivable runs take the workload's place. */
    boolean survivable() {
        return first.contains("survivable run");
    }

    /** The ledger, the constant of Promise, or the test's class. */
    String checker() {
        if (survivable()) {
            return "Ledger";
        }
        return test.isEmpty() ? promise : test.replaceAll(".*\\.|#.*", "");
    }

    private static String field(List<String> lines, String name) {
        return after(lines, name + ":").findFirst().orElse("");
    }

    private static Stream<String> after(List<String> lines, String prefix) {
        return lines.stream()
                .filter(line -> line.startsWith(prefix))
                .map(line -> line.substring(prefix.length()).strip());
    }
}
