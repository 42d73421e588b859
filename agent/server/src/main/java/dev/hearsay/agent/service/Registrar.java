package dev.hearsay.agent.service;

import dev.hearsay.agent.Causes;
import dev.hearsay.agent.service.SavedServices.Entry;
import dev.hearsay.agent.service.SavedServices.Report;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import dev.hearsay.core.state.StateOverrun;
import dev.hearsay.node.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the node the services of clients and of configuration files, and saves the clients' part. As in Consul, a client may replace or
 * remove what a file defines, until the files are read again. It runs on one thread, and blocks. {@link Services} documents the operations.
 */
final class Registrar {
    /** How often to try while shared state is overrun. */
    private static final int MAX_TRIES = 20;

    private static final Logger LOG = LoggerFactory.getLogger(Registrar.class);

    private final Services node;
    private final SavedServices saved;
    private final ScriptChecks scripts;
    private final ScheduledExecutorService thread;
    private final Duration minDeregisterAfter;

    /** Saved services that this start has refused. They stay in the file, for a start with other settings. */
    private final Set<String> dormant = new HashSet<>();

    private ConfiguredServices configured = ConfiguredServices.NONE;

    /** Stays set after a failed start, which must leave the file as it is. */
    private boolean restoring;

    Registrar(
            Services node,
            SavedServices saved,
            ScriptChecks scripts,
            ScheduledExecutorService thread,
            Duration minDeregisterAfter) {
        this.minDeregisterAfter = minDeregisterAfter;
        this.node = node;
        this.saved = saved;
        this.scripts = scripts;
        this.thread = thread;
    }

    /** Also begins maintenance, unless the reason is null. */
    void register(Registration registration, @Nullable String reason) {
        scripts.admitRemote(registration.checks());
        String id = registration.service().id();
        if (saved.entry(id).maintenance() != null) {
            forgetVanished(); // Maintenance ends with a service that the node has just deregistered.
        }
        define(registration.service(), registration.checks(), reason);
        String maintenance = dormant.remove(id) ? null : saved.entry(id).maintenance();
        replace(
                id,
                new Entry(
                        registration.service(), registration.checks(), reason == null ? maintenance : bounded(reason)));
    }

    void registerKeepingChecks(Registration registration) {
        String id = registration.service().id();
        Set<String> running = node.localChecks().stream()
                .filter(check -> check.serviceId().equals(id))
                .map(CheckState::id)
                .collect(Collectors.toSet());
        List<Check> kept =
                saved.entry(id).without(check -> !running.contains(check)).checks();
        List<Check> all = merged(kept, registration.checks());
        if (all.size() > Registration.MAX_CHECKS) {
            throw new IllegalArgumentException(subject(id) + " would have more than " + Registration.MAX_CHECKS
                    + " checks with its earlier ones: register it with ?replace-existing-checks");
        }
        register(new Registration(registration.service(), all), null);
    }

    boolean deregister(String serviceId) {
        boolean known = node.deregister(serviceId).join() || dormant.remove(serviceId);
        if (!serviceId.equals(Services.WHOLE_MEMBER)) {
            replace(serviceId, Entry.NONE);
        }
        return known;
    }

    /** Saves an entry that replaces all checks of its service. */
    private void replace(String serviceId, Entry entry) {
        for (Check former :
                merged(configured.checks(serviceId), saved.entry(serviceId).checks())) {
            if (entry.checks().stream().noneMatch(check -> check.id().equals(former.id()) && isTtl(check))) {
                saved.removeReport(former.id());
            }
        }
        saved.put(serviceId, entry);
        saved.commit();
    }

    void addCheck(String serviceId, Check given) {
        scripts.admitRemote(List.of(given));
        node.addCheck(serviceId, patient(given)).join();
        Check check = CheckDefinition.named(given);
        if (!isTtl(check)) {
            saved.removeReport(check.id());
        }
        Entry entry = saved.entry(serviceId);
        saved.put(serviceId, entry.withChecks(merged(entry.checks(), List.of(check))));
        saved.commit();
    }

    boolean removeCheck(String checkId) {
        boolean known = node.removeCheck(checkId).join();
        saved.removeReport(checkId);
        for (String id : saved.serviceIds()) {
            if (isFromClient(id, checkId)) {
                saved.put(id, saved.entry(id).without(checkId::equals));
                known = true;
            }
        }
        saved.commit();
        return known;
    }

    /** A full disk does not fail a report: the program is as healthy as it says. */
    void report(String checkId, HealthStatus status, String output) {
        node.report(checkId, status, output).join();
        Report former = saved.report(checkId);
        saved.putReport(checkId, new Report(status, bounded(output), Instant.now()));
        // If a power cut loses a repeated status, it only expires sooner.
        saved.flush(former == null || former.status() != status);
    }

    /** Begins maintenance, or ends it if the reason is null. */
    void maintenance(String serviceId, @Nullable String reason) {
        (reason == null ? node.endMaintenance(serviceId) : node.beginMaintenance(serviceId, reason)).join();
        saved.put(serviceId, saved.entry(serviceId).withMaintenance(reason == null ? null : bounded(reason)));
        saved.commit();
    }

    /**
     * Offers what the files define, and what was saved.
     *
     * @throws IllegalStateException if the node refuses what a file defines, or if the saved services cannot be read
     */
    void start(ConfiguredServices files) {
        restoring = true;
        saved.load();
        List<String> refusals = configure(files);
        if (!refusals.isEmpty()) {
            throw new IllegalStateException(refusals.get(0));
        }
        for (String id : saved.serviceIds()) {
            Entry entry = saved.entry(id);
            String refusal = entry.service() == null
                    ? null
                    : attempt(id, () -> {
                        scripts.admitRemote(entry.checks());
                        offer(id, entry.service(), entry.checks());
                    });
            if (refusal != null) {
                dormant.add(id);
                LOG.error("Failed to restore {}", refusal);
            }
        }
        restoring = false;
        forgetVanished();
    }

    /** Follows the files. Returns what the node has refused, a line each. */
    List<String> reload(ConfiguredServices files) {
        forgetVanished();
        List<String> refusals = configure(files);
        forgetVanished();
        return refusals;
    }

    private List<String> configure(ConfiguredServices files) {
        withdrawAllBut(files);
        configured = files;
        List<String> ids = new ArrayList<>(List.of(Services.WHOLE_MEMBER));
        ids.addAll(files.services().keySet());
        List<String> refusals = new ArrayList<>();
        for (String id : ids) {
            String refusal = attempt(id, () -> offerConfigured(id));
            if (refusal != null) {
                refusals.add(refusal);
            }
        }
        return refusals;
    }

    private void withdrawAllBut(ConfiguredServices files) {
        for (String id : configured.services().keySet()) {
            if (!files.services().containsKey(id) && saved.entry(id).service() == null) {
                node.deregister(id).join();
            }
        }
        // Registering a service replaces its checks in one step. Only the member's checks, and those that move, must go
        // first.
        Map<String, String> before = configured.checkOwners();
        Map<String, String> after = files.checkOwners();
        for (CheckState check : node.localChecks()) {
            String owner = check.serviceId();
            boolean fromFile = owner.equals(before.get(check.id())) && !isFromClient(owner, check.id());
            String next = after.get(check.id());
            if (fromFile && (next == null ? owner.isEmpty() : !next.equals(owner))) {
                node.removeCheck(check.id()).join();
                saved.removeReport(check.id());
            }
        }
    }

    private void offerConfigured(String serviceId) {
        List<Check> checks = configured.checks(serviceId);
        scripts.admitLocal(checks);
        Entry before = saved.entry(serviceId);
        Entry entry = before.service() == null
                ? before.without(
                        id -> checks.stream().anyMatch(check -> check.id().equals(id)))
                : Entry.NONE.withMaintenance(before.maintenance());
        Registration registration = configured.services().get(serviceId);
        List<Check> all = new ArrayList<>(checks);
        for (Check added : entry.checks()) {
            String refusal = attempt(serviceId, () -> scripts.admitRemote(List.of(added)));
            if (refusal == null) {
                all.add(added);
            } else {
                LOG.error("Failed to restore check '{}' of {}", added.id(), refusal);
            }
        }
        offer(serviceId, registration == null ? null : registration.service(), all);
        dormant.remove(serviceId);
        if (!entry.equals(before)) {
            LOG.warn("The configuration of {} replaces what a client registered with the same id", subject(serviceId));
            saved.put(serviceId, entry);
        }
    }

    /** A null service stands for the whole member. */
    private void offer(String serviceId, @Nullable Service service, List<Check> checks) {
        if (restoring || dormant.contains(serviceId)) {
            // An initial status must not show before the saved one.
            List<Check> cautious = checks.stream()
                    .map(check -> isTtl(check) && saved.report(check.id()) != null
                            ? check.withInitialStatus(HealthStatus.CRITICAL)
                            : check)
                    .toList();
            define(service, cautious, saved.entry(serviceId).maintenance());
            checks.stream().filter(Registrar::isTtl).forEach(this::restoreReport);
            if (cautious.equals(checks)) {
                return;
            }
        }
        define(service, checks, null);
    }

    /** Also begins maintenance, unless the reason is null. */
    private void define(@Nullable Service service, List<Check> checks, @Nullable String reason) {
        if (service != null) {
            Registration registration =
                    new Registration(service, checks.stream().map(this::patient).toList());
            (reason == null ? node.register(registration) : node.registerInMaintenance(registration, reason)).join();
            return;
        }
        if (reason != null) {
            node.beginMaintenance(Services.WHOLE_MEMBER, reason).join();
        }
        checks.forEach(check -> node.addCheck(Services.WHOLE_MEMBER, check).join());
    }

    /** Raises a time that would deregister a service while it starts, or after one failed run. */
    private Check patient(Check check) {
        Duration after = check.policy().deregisterAfter();
        if (after.isZero() || after.compareTo(minDeregisterAfter) >= 0) {
            return check;
        }
        LOG.warn(
                "Check '{}' asks to deregister its service after {}: it waits for the minimum of {}",
                CheckDefinition.named(check).id(),
                Durations.text(after),
                Durations.text(minDeregisterAfter));
        return check.withDeregisterAfter(minDeregisterAfter);
    }

    /** The node gives each report a whole time to live, but a saved one has only the rest. */
    private void restoreReport(Check check) {
        Report report = saved.report(check.id());
        if (report == null) {
            return;
        }
        Runnable expire = () -> {
            if (report.equals(saved.report(check.id()))) {
                node.report(check.id(), HealthStatus.CRITICAL, "TTL expired").join();
            }
        };
        long leftMillis = Duration.between(Instant.now(), report.at().plus(check.interval()))
                .toMillis();
        if (leftMillis > 0) {
            node.report(check.id(), report.status(), report.output()).join();
            var _ = thread.schedule(expire, leftMillis, TimeUnit.MILLISECONDS);
        } else {
            expire.run();
        }
    }

    /** Forgets the services that the node no longer has: they were critical for too long, or their file is gone. */
    void forgetVanished() {
        if (restoring) {
            return;
        }
        Set<String> services = new HashSet<>(dormant);
        services.add(Services.WHOLE_MEMBER);
        node.registrations()
                .forEach(registration -> services.add(registration.service().id()));
        saved.serviceIds().stream().filter(id -> !services.contains(id)).forEach(id -> saved.put(id, Entry.NONE));
        Set<String> checks = node.localChecks().stream()
                .filter(check -> check.type().equals("ttl"))
                .map(CheckState::id)
                .collect(Collectors.toSet());
        saved.reportedChecks().stream().filter(id -> !checks.contains(id)).forEach(saved::removeReport);
        saved.flush(true);
    }

    /** Runs a step that has no client to repeat it. Returns why it was refused, or null. */
    private static @Nullable String attempt(String serviceId, Runnable step) {
        for (int tries = 1; ; tries++) {
            try {
                step.run();
                return null;
            } catch (CompletionException | IllegalArgumentException e) {
                Throwable cause = Causes.unwrap(e);
                if (!(cause instanceof StateOverrun overrun) || tries == MAX_TRIES) {
                    return subject(serviceId) + ": " + cause.getMessage();
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(overrun.retryAfterMillis()));
            }
        }
    }

    private boolean isFromClient(String serviceId, String checkId) {
        return saved.entry(serviceId).checks().stream()
                .anyMatch(check -> check.id().equals(checkId));
    }

    private static List<Check> merged(List<Check> earlier, List<Check> later) {
        Map<String, Check> byId = new LinkedHashMap<>();
        Stream.concat(earlier.stream(), later.stream()).forEach(check -> byId.put(check.id(), check));
        return List.copyOf(byId.values());
    }

    private static boolean isTtl(Check check) {
        return check.target() instanceof CheckTarget.Ttl;
    }

    /** Keeps just enough for the node to cut the text in the same place again. */
    private static String bounded(String text) {
        return text.substring(0, Math.min(text.length(), CheckState.MAX_OUTPUT_BYTES + 1));
    }

    private static String subject(String serviceId) {
        return serviceId.isEmpty() ? "this member" : "service '" + serviceId + "'";
    }

    /** Returns the names under which a service's id is running or saved. */
    Stream<String> namesOf(String serviceId) {
        return Stream.concat(
                        node.registrations().stream().map(Registration::service),
                        Stream.ofNullable(saved.entry(serviceId).service()))
                .filter(service -> service.id().equals(serviceId))
                .map(Service::name);
    }

    /** Returns the ids of the services for which a check is running or saved. */
    Stream<String> ownersOf(String checkId) {
        return Stream.concat(
                node.localChecks().stream()
                        .filter(check -> check.id().equals(checkId))
                        .map(CheckState::serviceId),
                saved.serviceIds().stream().filter(id -> isFromClient(id, checkId)));
    }
}
