package dev.hearsay.bench.spring;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Kills one of three instances under load, and counts the calls that fail at the gateway. With Hearsay, a rolling restart follows.
 * Both systems run the same classes, with default timings and without retries. Eureka may list the dead instance for longer than the run
 * watches, and its figures are lower bounds then.
 */
public final class SpringBench {
    private static final List<String> SYSTEMS = List.of("hearsay", "eureka");
    private static final int WARM_UP_CALLS = 5 * FixedRateLoad.CALLS_PER_SECOND;

    private SpringBench() {}

    public static void main(String[] args) throws IOException, InterruptedException {
        List<String> systems = args.length > 1 ? List.of(args).subList(1, args.length) : SYSTEMS;
        if ((args.length > 0 && !args[0].matches("[1-9]\\d{0,3}")) || !SYSTEMS.containsAll(systems)) {
            System.err.println("usage: bench/run spring [SECONDS] [hearsay|eureka]");
            System.exit(2);
        }
        int seconds = args.length > 0 ? Integer.parseInt(args[0]) : 30;
        for (String system : systems) {
            try (Deployment deployment = new Deployment(system.equals("eureka"))) {
                Runtime.getRuntime().addShutdownHook(new Thread(deployment::close));
                deployment.start();
                for (int i = 0; i < WARM_UP_CALLS; i++) {
                    Deployment.get(Deployment.URL).join();
                }
                System.out.printf("%-8s kill -9          %s%n", system, kill(deployment, seconds));
                if (system.equals("hearsay")) {
                    deployment.restart(0);
                    System.out.printf("%-8s rolling restart  %s%n", system, rollingRestart(deployment));
                }
            }
        }
    }

    private static String rollingRestart(Deployment deployment) throws IOException, InterruptedException {
        FixedRateLoad load = new FixedRateLoad();
        load.start(Deployment.URL);
        for (int i = 0; i < Deployment.INSTANCES; i++) {
            deployment.restart(i);
        }
        return counts(load.finish());
    }

    private static String kill(Deployment deployment, int seconds) throws InterruptedException {
        FixedRateLoad load = new FixedRateLoad();
        load.start(Deployment.URL);
        TimeUnit.SECONDS.sleep(3);
        long killed = System.nanoTime();
        deployment.kill(0);
        TimeUnit.SECONDS.sleep(seconds);
        FixedRateLoad.Outcome outcome = load.finish();
        if (outcome.failures().isEmpty()) {
            return counts(outcome);
        }
        double last = (Collections.max(outcome.failures()) - killed) / 1e9;
        return String.format(
                Locale.ROOT,
                "%s, the last %.2f s after the kill%s",
                counts(outcome),
                last,
                last > seconds - 0.2 ? " (still failing at the end)" : "");
    }

    private static String counts(FixedRateLoad.Outcome outcome) {
        return outcome.failures().size() + " of " + outcome.calls() + " calls failed at " + outcome.perSecond()
                + " a second";
    }
}
