package dev.hearsay.bench.deploy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Prints the figures of a {@link Deployment}, with progress on standard error. Exits with 1 if a promise was broken. */
public final class DeployBench {
    /** By then, no member is young. */
    private static final Duration SETTLING = Duration.ofSeconds(45);

    private static final Duration REST = Duration.ofSeconds(10);

    private DeployBench() {}

    /** Takes the number of members and a seed. {@code basic} uses only a service and shared state, and {@code cold} ends after the cold start. */
    public static void main(String[] args) {
        List<String> numbers = new ArrayList<>(List.of(args));
        boolean basic = numbers.remove("basic");
        boolean cold = numbers.remove("cold");
        if (numbers.size() > 2 || !numbers.stream().allMatch(number -> number.matches("\\d{1,9}"))) {
            exitWithUsage();
        }
        int members = numbers.isEmpty() ? 100 : Integer.parseInt(numbers.get(0));
        long seed = numbers.size() < 2 ? 1 : Long.parseLong(numbers.get(1));
        if (members < Deployment.MIN_MEMBERS) {
            exitWithUsage();
        }
        Map<String, Integer> violations;
        try (Deployment deployment = new Deployment(members, seed, !basic, DeployBench::printProgress)) {
            print("cold start", deployment.coldStart());
            if (!cold) {
                print("settling", deployment.rest(SETTLING));
                print("rest", deployment.rest(REST));
                print("update", deployment.update());
            }
            violations = deployment.audit();
        }
        violations.forEach((what, count) -> System.out.println("VIOLATION, " + count + " times: " + what));
        if (!violations.isEmpty()) {
            System.exit(1);
        }
        System.out.println("nothing was lost, and no call failed");
    }

    private static void exitWithUsage() {
        System.err.println("usage: bench/run deploy [MEMBERS] [SEED] [basic] [cold], with at least "
                + Deployment.MIN_MEMBERS + " members");
        System.exit(2);
    }

    private static void printProgress(String line) {
        Runtime runtime = Runtime.getRuntime();
        Duration cpu = ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        long heap = runtime.totalMemory() - runtime.freeMemory();
        System.err.println("    [" + cpu.toSeconds() + " CPU s, " + (heap >> 20) + " MB] " + line);
    }

    private static void print(String name, Deployment.Phase phase) {
        long millis = phase.took().toMillis();
        System.out.printf(
                Locale.ROOT,
                "%s: %d s, %d kB for each member, %.2f kB/s (busiest %.1f)%n",
                name,
                phase.took().toSeconds(),
                phase.meanBytes() / 1000,
                (double) phase.meanBytes() / millis,
                (double) phase.mostBytes() / millis);
        phase.timings()
                .forEach((kind, timing) -> System.out.printf(
                        Locale.ROOT,
                        "  %-22s %8d times, longest %6d ms%n",
                        kind,
                        timing.count(),
                        timing.longest().toMillis()));
    }
}
