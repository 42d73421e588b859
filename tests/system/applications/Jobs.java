package system;

import dev.hearsay.api.lease.Grant;
import dev.hearsay.api.lease.Leases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The periodic jobs and leaders of both applications: on claims, and in a pool with voters also on leases. */
@NullMarked
final class Jobs {
    /** The long period shows a repeated run, and the short one a job that has stopped. */
    private static final List<Duration> PERIODS = List.of(Duration.ofHours(1), Duration.ofSeconds(3));

    private Jobs() {}

    static void start(Leases leases) {
        for (String lock : leases.voters().isEmpty() ? List.of("claim") : List.of("claim", "lease")) {
            for (Duration period : PERIODS) {
                every(leases, lock, period);
            }
            lead(leases, lock);
        }
    }

    private static void every(Leases leases, String lock, Duration period) {
        String name = "every-" + period.toSeconds() + "s-" + lock;
        Map<String, Object> job = Map.of("job", name, "lock", lock, "period", period.toSeconds());
        History.record("competes", job);
        if (lock.equals("claim")) {
            leases.withClaims().every(name, period, claim -> run(job));
        } else {
            leases.every(name, period, lease -> run(job));
        }
    }

    private static void run(Map<String, Object> job) throws InterruptedException {
        History.record("ran", job);
        Thread.sleep(50);
    }

    private static void lead(Leases leases, String lock) {
        String name = "lead-" + lock;
        History.record("competes", Map.of("job", name, "lock", lock, "period", 0));
        if (lock.equals("claim")) {
            leases.withClaims().lead(name, claim -> recordLeadership(name, lock, claim));
        } else {
            leases.lead(name, lease -> recordLeadership(name, lock, lease));
        }
    }

    /** Reads the clock before {@code isHeld()}, so that a pause cannot lengthen a recorded span. */
    private static void recordLeadership(String name, String lock, Grant grant) throws InterruptedException {
        double since = History.now();
        for (double until = since; grant.isHeld(); until = History.now()) {
            History.record("led", Map.of("job", name, "lock", lock, "since", since, "until", until));
            since = until;
            Thread.sleep(250);
        }
    }
}
