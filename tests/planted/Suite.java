package dev.hearsay.planted;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Tries each fault until its checker catches it. The script {@code run} starts it, and describes its use. */
final class Suite {
    private static final long SEED = Long.parseLong(System.getenv().getOrDefault("SEED", "1"));
    private static final int RUNS = Integer.parseInt(System.getenv().getOrDefault("RUNS", "5000"));
    private static final int TEST_SEEDS = 20;

    private final Path root;
    private final Path work;
    private final boolean checkOnly;
    private final Set<String> withoutFault = new LinkedHashSet<>(Fault.promises());
    /** Whether each trial passes without a patch. */
    private final Map<Trial, Boolean> controls = new HashMap<>();

    private int succeeded;

    private Suite(Path root, Path work, boolean checkOnly) {
        this.root = root;
        this.work = work;
        this.checkOnly = checkOnly;
    }

    /** Takes the repository, a temporary folder, and the script's arguments. */
    public static void main(String[] args) throws Exception {
        List<String> words = new ArrayList<>(List.of(args).subList(2, args.length));
        Suite suite = new Suite(Path.of(args[0]), Path.of(args[1]), words.remove("--check"));
        System.exit(suite.run(words.stream().map(Path::of).toList()) ? 0 : 1);
    }

    private boolean run(List<Path> chosen) throws Exception {
        List<Path> patches = chosen.isEmpty() ? allPatches() : chosen;
        for (Path patch : patches) {
            plant(patch.toAbsolutePath().normalize());
        }
        boolean complete = !chosen.isEmpty() || withoutFault.isEmpty();
        if (!complete) {
            System.out.println("These promises need a patch: " + String.join(", ", withoutFault));
        }
        String outcome = checkOnly ? "patches apply and compile" : "faults are caught";
        System.out.println(succeeded + " of " + patches.size() + " " + outcome);
        return complete && succeeded == patches.size() && !controls.containsValue(false);
    }

    private List<Path> allPatches() throws IOException {
        try (Stream<Path> files = Files.walk(root.resolve("tests/planted"))) {
            return files.filter(file -> file.toString().endsWith(".patch"))
                    .sorted()
                    .toList();
        }
    }

    private void plant(Path patch) throws Exception {
        String name = (patch.getParent().getFileName() + "/" + patch.getFileName()).replace(".patch", "");
        try {
            Fault fault = Fault.read(patch);
            withoutFault.remove(fault.promise());
            try (PatchedClasses patched = PatchedClasses.build(fault, root, Files.createTempDirectory(work, "copy"))) {
                if (checkOnly) {
                    Fault.require(!fault.first().isEmpty(), "it needs Try");
                    // Fails if the saved scenario is gone.
                    Trial.named(fault.first(), fault, root);
                    succeeded++;
                } else {
                    System.out.println(name + ": " + search(fault, patched));
                }
            }
        } catch (IllegalArgumentException e) {
            System.out.println(name + ": INVALID: " + e.getMessage());
        } catch (IOException | ClassNotFoundException e) {
            System.out.println(name + ": INVALID: " + e);
        }
    }

    private static List<String> trials(Fault fault) {
        String kind = fault.survivable() ? ", survivable run " : ", scenario ";
        Stream<String> drawn = fault.test().isEmpty()
                ? LongStream.range(0, RUNS).mapToObj(place -> "seed " + SEED + kind + place)
                : LongStream.range(0, Math.min(RUNS, TEST_SEEDS)).mapToObj(place -> "seed " + (SEED + place));
        return Stream.concat(Stream.of(fault.first()).filter(name -> !name.isEmpty()), drawn)
                .distinct()
                .toList();
    }

    private String search(Fault fault, ClassLoader patched) throws IOException, ReflectiveOperationException {
        List<String> names = trials(fault);
        Set<String> otherKinds = new LinkedHashSet<>();
        StringBuilder others = new StringBuilder();
        for (String name : names) {
            Trial trial = Trial.named(name, fault, root);
            String failure = trial.run(patched);
            if (failure.isEmpty()) {
                continue;
            }
            String line = firstLine(failure);
            if (fault.expected().matcher(line).find()) {
                if (passesUnpatched(trial, fault.workload() + " " + name)) {
                    succeeded++;
                    String shown = line.replaceFirst("(.{120}).+", "$1...");
                    return "caught by " + fault.checker() + " (" + name + "): " + shown;
                }
            } else if (otherKinds.add(line.replaceAll("\\d+|\\[.*", ""))
                    && passesUnpatched(trial, fault.workload() + " " + name)) {
                others.append("\n    another failure (" + name + "): " + line);
            }
        }
        return "MISSED by " + fault.checker() + " in " + names.size() + " runs" + others;
    }

    private boolean passesUnpatched(Trial trial, String name) throws IOException, ReflectiveOperationException {
        if (!controls.containsKey(trial)) {
            String failure = trial.run(Suite.class.getClassLoader());
            controls.put(trial, failure.isEmpty());
            if (!failure.isEmpty()) {
                Object where = trial instanceof Trial.OfScenario scenario ? save(scenario, name) : trial;
                System.out.println("FAILS WITHOUT A PATCH: " + where + ": " + firstLine(failure));
            }
        }
        return controls.get(trial);
    }

    private Path save(Trial.OfScenario scenario, String name) throws IOException {
        Path folder = Files.createDirectories(root.resolve("target/planted"));
        String file = name.replace(".yaml", "").replaceAll("\\W+", "-") + ".yaml";
        return Files.writeString(folder.resolve(file), scenario.text());
    }

    private static String firstLine(String text) {
        return text.lines().findFirst().orElseThrow();
    }
}
