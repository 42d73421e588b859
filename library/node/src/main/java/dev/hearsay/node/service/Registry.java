package dev.hearsay.node.service;

import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.Services;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.state.Write;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This member's own services and checks. Each service is one fact, so the others never see a service without its checks. On the loop,
 * unless a method says otherwise. {@link Services} documents the operations and their exceptions.
 */
public final class Registry {
    private static final Logger log = LoggerFactory.getLogger(Registry.class);
    private static final long RETRY_NANOS = 250_000_000;

    private static final CheckState DRAINING = new CheckState(
            "_node_draining",
            "Node Draining",
            Services.WHOLE_MEMBER,
            "",
            HealthStatus.CRITICAL,
            "",
            "Agent is shutting down");

    /** A service, or with {@code service} null the member as a whole. {@code maintenance} is the reason, or null. */
    private record Offer(
            @Nullable Service service,
            List<RunningCheck> checks,
            @Nullable String maintenance) {
        static final Offer NONE = new Offer(null, List.of(), null);

        List<Check> definitions() {
            return checks.stream().map(RunningCheck::check).toList();
        }

        List<CheckState> states(Function<RunningCheck, CheckState> which) {
            List<CheckState> states = new ArrayList<>(checks.stream().map(which).toList());
            if (maintenance != null) {
                // Spring Cloud Consul looks for these names.
                states.add(new CheckState(
                        service == null ? CheckState.MEMBER_MAINTENANCE : CheckState.SERVICE_MAINTENANCE + service.id(),
                        service == null ? "Node Maintenance Mode" : "Service Maintenance Mode",
                        service == null ? Services.WHOLE_MEMBER : service.id(),
                        "maintenance",
                        HealthStatus.CRITICAL,
                        maintenance,
                        ""));
            }
            return states;
        }

        boolean critical() {
            return checks.stream().anyMatch(check -> check.announced().status() == HealthStatus.CRITICAL);
        }

        Bytes fact() {
            return new ServiceFact(service, states(RunningCheck::announced)).encode();
        }
    }

    private final NodeLoop loop;
    private final CheckRunner runner;
    private final int maxFactBytes;
    private final Map<String, RunningCheck> checks = new LinkedHashMap<>();
    private final Set<String> unannounced = new HashSet<>();
    private long confirmed = -1;
    private boolean withdrawn;
    private volatile TreePMap<String, Offer> offers = TreePMap.empty();

    /** Makes an empty registry. */
    public Registry(NodeLoop loop, CheckRunner runner, int maxFactBytes) {
        this.loop = loop;
        this.runner = runner;
        this.maxFactBytes = maxFactBytes;
    }

    /** Also begins maintenance, unless the reason is null. */
    public void register(Registration registration, @Nullable String reason) {
        String id = registration.service().id();
        if (!offers.containsKey(id) && offers.minus(Services.WHOLE_MEMBER).size() >= Services.MAX_SERVICES) {
            throw new IllegalArgumentException(
                    "this member has " + Services.MAX_SERVICES + " services: that is the limit");
        }
        define(id, registration.service(), registration.checks(), reason == null ? offer(id).maintenance : reason);
    }

    public boolean deregister(String serviceId) {
        boolean known = offer(serviceId).service != null;
        if (known) {
            replace(serviceId, Offer.NONE);
        }
        return known;
    }

    public void addCheck(String serviceId, Check given) {
        String id = given.id().isEmpty() ? given.name() : given.id();
        if (id.isEmpty()) {
            throw new IllegalArgumentException("the check has neither id nor name: give it one");
        }
        Offer offer = existing(serviceId);
        if (offer.service == null && !given.policy().deregisterAfter().isZero()) {
            throw new IllegalArgumentException("check '" + id + "' has no service that it could deregister: name one");
        }
        Map<String, Check> all = new LinkedHashMap<>();
        offer.definitions().forEach(check -> all.put(check.id(), check));
        all.put(id, given.withId(id).withName(given.name().isEmpty() ? id : given.name()));
        if (all.size() > Registration.MAX_CHECKS) {
            throw new IllegalArgumentException(
                    subject(serviceId) + " has " + Registration.MAX_CHECKS + " checks: that is the limit");
        }
        define(serviceId, offer.service, all.values(), offer.maintenance);
    }

    public boolean removeCheck(String checkId) {
        RunningCheck check = checks.get(checkId);
        if (check == null) {
            return false;
        }
        String serviceId = check.latest().serviceId();
        Offer offer = offer(serviceId);
        List<RunningCheck> rest =
                offer.checks.stream().filter(each -> each != check).toList();
        replace(serviceId, new Offer(offer.service, rest, offer.maintenance));
        return true;
    }

    public void report(String checkId, HealthStatus status, String output) {
        RunningCheck check = checks.get(checkId);
        if (check == null) {
            throw new NoSuchElementException("this member has no check with the id '" + checkId + "'");
        }
        check.report(status, output);
    }

    /** Begins maintenance, or ends it if the reason is null. */
    public void maintenance(String serviceId, @Nullable String reason) {
        Offer offer = existing(serviceId);
        replace(serviceId, new Offer(offer.service, offer.checks, reason));
    }

    /** Any thread. */
    public List<Registration> registrations() {
        List<Registration> all = new ArrayList<>();
        for (Offer offer : offers.values()) {
            if (offer.service != null) {
                all.add(new Registration(offer.service, offer.definitions()));
            }
        }
        return List.copyOf(all);
    }

    /** Any thread. */
    public List<CheckState> checks() {
        return offers.values().stream()
                .flatMap(offer -> offer.states(RunningCheck::latest).stream())
                .toList();
    }

    /** Confirms the services under a new incarnation. Members that took this one for failed wait for that. */
    public void confirm(String ownName) {
        Member self = offers.isEmpty() ? null : loop.member(ownName);
        if (self != null && self.incarnation() != confirmed && unannounced.add(Services.WHOLE_MEMBER)) {
            loop.execute(() -> announceOrRetry(Services.WHOLE_MEMBER));
        }
    }

    /** Makes all services critical, so that callers turn to other members before this one says goodbye. */
    void withdraw() {
        if (!offers.isEmpty() && !withdrawn) {
            withdrawn = true;
            announce(Services.WHOLE_MEMBER);
        }
    }

    /** The node has stopped. */
    public void stop() {
        checks.values().forEach(RunningCheck::stop);
    }

    private Offer offer(String serviceId) {
        return offers.getOrDefault(serviceId, Offer.NONE);
    }

    private Offer existing(String serviceId) {
        if (!serviceId.isEmpty() && !offers.containsKey(serviceId)) {
            throw new NoSuchElementException("this member has no service with the id '" + serviceId + "'");
        }
        return offer(serviceId);
    }

    static String subject(String serviceId) {
        return serviceId.isEmpty() ? "this member" : "service '" + serviceId + "'";
    }

    private void define(
            String serviceId, @Nullable Service service, Collection<Check> definitions, @Nullable String maintenance) {
        Offer before = offer(serviceId);
        if (checks.size() - before.checks.size() + definitions.size() > Services.MAX_CHECKS) {
            throw new IllegalArgumentException(
                    "this member would have more than " + Services.MAX_CHECKS + " checks: remove some");
        }
        List<RunningCheck> running =
                definitions.stream().map(check -> running(serviceId, check)).toList();
        ServiceFact.checkSize(service, definitions, maxFactBytes);
        replace(serviceId, new Offer(service, running, maintenance));
    }

    private RunningCheck running(String serviceId, Check check) {
        RunningCheck former = checks.get(check.id());
        if (former != null && !former.latest().serviceId().equals(serviceId)) {
            throw new IllegalArgumentException("check id '" + check.id() + "' belongs to "
                    + subject(former.latest().serviceId()) + ": choose another");
        }
        if (former != null && former.check().equals(check)) {
            return former;
        }
        runner.admit(check.target());
        RunningCheck made = new RunningCheck(serviceId, check, loop, runner, this);
        if (former != null) {
            made.inherit(former);
        }
        return made;
    }

    private void replace(String serviceId, Offer after) {
        if (after.fact().equals(offer(serviceId).fact())) {
            commit(serviceId, after);
        } else {
            write(serviceId, after, () -> commit(serviceId, after));
        }
    }

    private void commit(String serviceId, Offer after) {
        for (RunningCheck check : offer(serviceId).checks) {
            if (!after.checks.contains(check)) {
                checks.remove(check.check().id());
                check.stop();
            }
        }
        for (RunningCheck check : after.checks) {
            if (checks.put(check.check().id(), check) == null) {
                check.start();
            }
        }
        offers = after.equals(Offer.NONE) ? offers.minus(serviceId) : offers.plus(serviceId, after);
    }

    /** Writes the fact or throws. {@code accepted} runs before any watcher hears of it. */
    private void write(String serviceId, Offer offer, Runnable accepted) {
        Write fact = new Write.Fact(ServiceFact.key(serviceId), announcement(serviceId, offer));
        List<RuntimeException> refusal = new ArrayList<>();
        loop.turn((node, now, out) -> {
            try {
                long incarnation = node.self().incarnation();
                if (incarnation != confirmed) {
                    node.state()
                            .write(
                                    new Write.Fact(ServiceFact.INCARNATION, Bytes.of(Long.toString(incarnation))),
                                    now,
                                    out);
                    confirmed = incarnation;
                }
                node.state().write(fact, now, out);
                accepted.run();
            } catch (IllegalArgumentException | IllegalStateException e) {
                refusal.add(e); // An exception that leaves a turn stops the node.
            }
        });
        if (!refusal.isEmpty()) {
            throw refusal.get(0);
        }
    }

    private @Nullable Bytes announcement(String serviceId, Offer offer) {
        if (withdrawn && serviceId.equals(Services.WHOLE_MEMBER)) {
            List<CheckState> states = offer.states(RunningCheck::announced);
            states.add(DRAINING);
            return new ServiceFact(null, states).encode();
        }
        return offer.equals(Offer.NONE) ? null : offer.fact();
    }

    /** Tells the others of a change that has no caller who could try again. */
    private void announce(String serviceId) {
        if (unannounced.add(serviceId) && !announceOrRetry(serviceId)) {
            log.warn(
                    "shared state is full or overrun: the others will hear late that {} has changed",
                    subject(serviceId));
        }
    }

    private boolean announceOrRetry(String serviceId) {
        Offer offer = offer(serviceId);
        if (tryWrite(serviceId, offer, () -> unannounced.remove(serviceId))) {
            return true;
        }
        loop.conditions()
                .observeQuietly(
                        ConditionKind.SERVICES_STALE,
                        "shared state has no room for the status of " + subject(serviceId)
                                + ", so other members see an earlier status or no instance",
                        "clear collections that are not needed, write less, or raise state_max_entries and state_max_bytes");
        if (offer.service != null && offer.critical()) {
            // A full state still takes a deletion. The old status would keep the calls coming.
            tryWrite(serviceId, Offer.NONE, () -> {});
        }
        loop.schedule(() -> announceOrRetry(serviceId), RETRY_NANOS);
        return false;
    }

    private boolean tryWrite(String serviceId, Offer offer, Runnable accepted) {
        try {
            write(serviceId, offer, accepted);
            return true;
        } catch (IllegalArgumentException | IllegalStateException refused) {
            return false;
        }
    }

    void statusChanged(CheckState state) {
        if (state.status() == HealthStatus.PASSING) {
            log.info("check '{}' is passing", state.id());
        } else {
            log.warn(
                    "check '{}' is {}: {}",
                    state.id(),
                    state.status().text(),
                    state.output().replaceAll("\\p{Cc}+", " "));
        }
        announce(state.serviceId());
    }

    void criticalTooLong(CheckState state) {
        log.warn("service '{}' is deregistered: check '{}' was critical for too long", state.serviceId(), state.id());
        commit(state.serviceId(), Offer.NONE);
        announce(state.serviceId());
    }
}
