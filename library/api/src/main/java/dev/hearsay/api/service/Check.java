package dev.hearsay.api.service;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.Require;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;

/**
 * A health check, which the member runs beside its service. Immutable. Start with {@link #http}, {@link #tcp}, {@link #grpc}, {@link #ttl},
 * {@link #script} or {@link #of}. A value outside its range throws {@link IllegalArgumentException}.
 *
 * @param id unique within its member; at most 300 bytes. If it is empty, the {@link Registration} chooses one
 * @param name for people; at most 300 bytes. If it is empty, the registration chooses one
 * @param notes for people; at most 8,192 bytes, of which a {@link CheckState} shows 512
 * @param target what to look at
 * @param interval from the end of one run to the start of the next, or the time to live of a report; 100 ms to 100 years
 * @param timeout after which a run is critical; 1 ms to 24 hours
 * @param policy how results become a status
 */
public record Check(
        String id, String name, String notes, CheckTarget target, Duration interval, Duration timeout, Policy policy) {
    private static final Duration LONGEST = Duration.ofDays(36_500);

    /** Checks the values. */
    public Check {
        if (!requireNonNull(id, "id is null").isEmpty()) {
            Require.name("check id", id, 300);
        }
        if (id.equals(CheckState.MEMBER_HEALTH)
                || id.equals(CheckState.MEMBER_MAINTENANCE)
                || id.startsWith(CheckState.SERVICE_MAINTENANCE)) {
            throw new IllegalArgumentException("check id '" + id + "' is reserved: choose another");
        }
        Require.text("check name", name, 300);
        Require.text("check notes", notes, 8192);
        boolean ttl = requireNonNull(target, "target is null") instanceof CheckTarget.Ttl;
        Require.time(ttl ? "check TTL" : "check interval", interval, Duration.ofMillis(100), LONGEST);
        Require.time("check timeout", timeout, Duration.ofMillis(1), Duration.ofHours(24));
        requireNonNull(policy, "policy is null");
    }

    /** Returns a check with an interval and a timeout of 10 s, and with {@link Policy#DEFAULT}. */
    public static Check of(CheckTarget target) {
        return new Check("", "", "", target, Duration.ofSeconds(10), Duration.ofSeconds(10), Policy.DEFAULT);
    }

    /** Returns a check that sends {@code GET} to this URL; see {@link CheckTarget.Http}. */
    public static Check http(String url) {
        return of(new CheckTarget.Http(CheckTarget.Http.parseUrl(url), "GET", Map.of(), "", false));
    }

    /** Returns a check that connects to this port; see {@link CheckTarget.Tcp}. */
    public static Check tcp(String host, int port) {
        return of(new CheckTarget.Tcp(host, port));
    }

    /** Returns a check that asks a gRPC server without TLS; see {@link CheckTarget.Grpc}. */
    public static Check grpc(String host, int port) {
        return of(new CheckTarget.Grpc(host, port, "", false, false));
    }

    /** Returns a check that needs a {@linkplain Services#report report} at least this often. */
    public static Check ttl(Duration timeToLive) {
        return of(new CheckTarget.Ttl()).withInterval(timeToLive);
    }

    /** Returns a check that runs a program; see {@link CheckTarget.Script}. */
    public static Check script(String... args) {
        return of(new CheckTarget.Script(Arrays.asList(args)));
    }

    /** Returns a copy with this id. */
    public Check withId(String id) {
        return new Check(id, name, notes, target, interval, timeout, policy);
    }

    /** Returns a copy with this name. */
    public Check withName(String name) {
        return new Check(id, name, notes, target, interval, timeout, policy);
    }

    /** Returns a copy with these notes. */
    public Check withNotes(String notes) {
        return new Check(id, name, notes, target, interval, timeout, policy);
    }

    /** Returns a copy with this interval. */
    public Check withInterval(Duration interval) {
        return new Check(id, name, notes, target, interval, timeout, policy);
    }

    /** Returns a copy with this timeout. */
    public Check withTimeout(Duration timeout) {
        return new Check(id, name, notes, target, interval, timeout, policy);
    }

    /** Returns a copy that has this status until its first result. */
    public Check withInitialStatus(HealthStatus status) {
        return with(
                new Policy(status, policy.successBeforePassing, policy.failuresBeforeCritical, policy.deregisterAfter));
    }

    /** Returns a copy that needs so many results in a row to change its status. */
    public Check withThresholds(int successBeforePassing, int failuresBeforeCritical) {
        return with(
                new Policy(policy.initialStatus, successBeforePassing, failuresBeforeCritical, policy.deregisterAfter));
    }

    /** Returns a copy that deregisters its service when it has been critical for this long. */
    public Check withDeregisterAfter(Duration time) {
        return with(new Policy(policy.initialStatus, policy.successBeforePassing, policy.failuresBeforeCritical, time));
    }

    private Check with(Policy other) {
        return new Check(id, name, notes, target, interval, timeout, other);
    }

    /**
     * How the results of a check become its status. The thresholds apply neither to the first result nor to TTL checks.
     *
     * @param initialStatus the status before the first result
     * @param successBeforePassing how many passing or warning results in a row end a critical status; 1 to 1,000
     * @param failuresBeforeCritical how many critical results in a row make the status critical; 1 to 1,000
     * @param deregisterAfter how long the status may be critical before the service is deregistered; at most 100 years, zero for no limit
     */
    public record Policy(
            HealthStatus initialStatus,
            int successBeforePassing,
            int failuresBeforeCritical,
            Duration deregisterAfter) {
        /** Critical at first. Each result counts at once, and the service stays registered. */
        public static final Policy DEFAULT = new Policy(HealthStatus.CRITICAL, 1, 1, Duration.ZERO);

        /** Checks the values. */
        public Policy {
            requireNonNull(initialStatus, "initialStatus is null");
            Require.range("successBeforePassing", successBeforePassing, 1, 1000);
            Require.range("failuresBeforeCritical", failuresBeforeCritical, 1, 1000);
            Require.time("time until a critical service is deregistered", deregisterAfter, Duration.ZERO, LONGEST);
        }
    }
}
