package dev.hearsay.node.service;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.Views;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.presence.PossibleSplit;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The services of all members: their facts, joined with the member list and indexed by name. The loop marks what has changed and calls
 * {@link #refresh} once a turn. Any thread reads.
 *
 * <p>The instances of a failed member are kept apart until it returns, leaves or is removed: see {@link Outage}.
 */
public final class Catalog {
    private static final Logger log = LoggerFactory.getLogger(Catalog.class);
    private static final Listing NONE = new Listing(0);

    static final String NOT_LIVE = "Agent not live or unreachable";

    private static final CheckState NOT_SERVING = new CheckState(
            "_node_not_serving",
            "Node Not Serving",
            Services.WHOLE_MEMBER,
            "",
            HealthStatus.CRITICAL,
            "",
            "Member is not ready, or accepts no traffic");

    /** What all instances on a member have in common. */
    private record Host(String address, Map<String, String> tags, List<CheckState> checks) {
        boolean leaving() {
            return checks.get(0).status() != HealthStatus.PASSING;
        }
    }

    /** @param process the writer of the facts that these instances come from */
    private record Provider(long process, Host host, TreePMap<String, ServiceInstance> instances) {}

    /** What a failed member offered, as one member tells another. */
    record LastKnown(long process, List<ServiceFact> facts) {}

    private final NodeLoop loop;
    private final FeatureContext context;
    private final Predicate<String> factsMayHaveExpired;
    private final Consumer<Set<String>> onChange;
    private final Consumer<Set<String>> onUnlistedChange;
    private final LogLimit malformedLines = new LogLimit();
    private final Map<String, Listing> listings = new ConcurrentHashMap<>();
    private final Map<String, Provider> providers = new ConcurrentHashMap<>();

    /** The failed members as they were last listed. */
    private final Map<String, Provider> failedProviders = new ConcurrentHashMap<>();

    /** What {@link #adopt} has taken since the last refresh. */
    private final Map<String, LastKnown> adopted = new TreeMap<>();

    /** Their instances by name. */
    private final Map<String, Listing> failedListings = new TreeMap<>();

    /** The doubt that the listings were made with. */
    private PossibleSplit doubt = PossibleSplit.NONE;

    /** The folded names of the services of each damped member, which runs them although they are not listed. */
    private final Map<String, Set<String>> unlisted = new ConcurrentHashMap<>();

    /** The ids to read again, by member. */
    private final Map<String, Set<String>> stale = new TreeMap<>();

    /**
     * Makes an empty catalog.
     *
     * @param factsMayHaveExpired tests the name of a silent member that this one does not list
     * @param onChange gets the {@linkplain #fold folded} names of changed services, on the loop
     * @param onUnlistedChange likewise, for {@link #offersUnlisted}
     */
    public Catalog(
            FeatureContext context,
            Predicate<String> factsMayHaveExpired,
            Consumer<Set<String>> onChange,
            Consumer<Set<String>> onUnlistedChange) {
        this.loop = context.loop();
        this.context = context;
        this.factsMayHaveExpired = factsMayHaveExpired;
        this.onChange = onChange;
        this.onUnlistedChange = onUnlistedChange;
    }

    /** Names match in any letter case, as in Consul and DNS. */
    public static String fold(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    // ---- any thread

    public Listing listing(String name) {
        Listing exact = listings.get(name);
        return exact != null ? exact : listings.getOrDefault(fold(name), NONE);
    }

    public List<String> names() {
        return names(Listing::usable);
    }

    /** Returns the names of the services that have an instance in that view of their listing. */
    List<String> names(UnaryOperator<Listing> view) {
        return new TreeMap<>(listings)
                .values().stream()
                        .map(view)
                        .filter(listing -> !listing.isEmpty())
                        .map(Listing::name)
                        .toList();
    }

    /** Returns the instances of a failed member, which are critical. */
    List<ServiceInstance> failedInstancesOn(String member) {
        Provider provider = failedProviders.get(member);
        return provider == null
                ? List.of()
                : provider.instances.values().stream().map(Outage::critical).toList();
    }

    /** Returns the instances of a failed member that a look-up of their service gets as they were last known. */
    List<ServiceInstance> lastKnownOn(String member) {
        Provider provider = failedProviders.get(member);
        return provider == null
                ? List.of()
                : provider.instances.values().stream()
                        .filter(each -> listing(each.service().name())
                                .discover(any -> true)
                                .has(each))
                        .toList();
    }

    /** Returns whether it is known which instances a failed member had. */
    boolean hasFailed(String member) {
        return failedProviders.containsKey(member);
    }

    public List<ServiceInstance> instancesOn(String member) {
        Provider provider = providers.get(member);
        return provider == null ? List.of() : List.copyOf(provider.instances.values());
    }

    public List<CheckState> checks(ClusterMember member) {
        Provider provider = providers.get(member.name());
        return provider == null ? List.of(health(member)) : provider.host.checks;
    }

    /** Returns whether a member is damped, and has an instance of that service. */
    boolean offersUnlisted(String member, String service) {
        return unlisted.getOrDefault(member, Collections.emptySet()).contains(fold(service));
    }

    // ---- on the loop

    /** A fact has been written or dropped. */
    public void factChanged(EntryId id) {
        String serviceId = ServiceFact.serviceId(id.key());
        if (serviceId != null) {
            stale(id.collection()).add(serviceId);
        } else if (id.key().equals(ServiceFact.INCARNATION)) {
            stale(id.collection());
        } else if (id.key().length() == 0) {
            // It says which process's facts count.
            stale(id.collection()).addAll(serviceIds(id.collection()));
        }
    }

    /** Returns what a failed member offered; null if this member cannot tell. */
    @Nullable LastKnown lastKnown(String member) {
        Provider provider = failedProviders.get(member);
        if (provider == null) {
            Member known = loop.member(member);
            return known != null && known.state() == MemberState.DEAD ? new LastKnown(0, List.of()) : null;
        }
        List<CheckState> shared = provider.host.checks;
        List<ServiceFact> facts = new ArrayList<>(List.of(new ServiceFact(null, shared.subList(1, shared.size()))));
        for (ServiceInstance each : provider.instances.values()) {
            facts.add(new ServiceFact(
                    each.service(),
                    each.checks().subList(shared.size(), each.checks().size())));
        }
        return new LastKnown(provider.process, facts);
    }

    /** Takes what an older member knows of a member in doubt. The next {@link #refresh} publishes it. */
    void adopt(String member, LastKnown known) {
        if (doubt.unlisted().containsKey(member)) {
            adopted.put(member, known);
            stale(member);
        }
    }

    /** A member has another status, address or tags. */
    public void memberChanged(String member) {
        if (context.entries().containsKey(EntryId.first(StateKind.FACT, member))
                || failedProviders.containsKey(member)) {
            stale(member);
        }
    }

    private Set<String> stale(String member) {
        return stale.computeIfAbsent(member, name -> new TreeSet<>());
    }

    /** Publishes what has changed. */
    public void refresh(PossibleSplit present) {
        boolean doubtChanged = !present.equals(doubt);
        if (stale.isEmpty() && !doubtChanged) {
            return;
        }
        if (present.members().isEmpty()) {
            doubt.members().forEach(this::stale);
        }
        if (doubtChanged) {
            doubt.unlisted().keySet().forEach(this::stale);
            present.unlisted().keySet().forEach(this::stale);
        }
        doubt = present;
        Map<String, Listing> changed = new TreeMap<>();
        Set<String> changedUnlisted = new TreeSet<>();
        boolean any = false;
        for (Map.Entry<String, Set<String>> each : stale.entrySet()) {
            any |= refresh(each.getKey(), each.getValue(), changed);
            refreshUnlisted(each.getKey(), changedUnlisted);
        }
        stale.clear();
        adopted.clear();
        if (doubtChanged) {
            failedListings.keySet().forEach(name -> changed.computeIfAbsent(name, this::published));
        }
        changed.forEach((name, listing) -> {
            Listing failed = failedListings.get(name);
            if (listing.isEmpty() && failed == null) {
                listings.remove(name);
            } else {
                listings.put(name, listing.beside(failed, doubt, context.name()));
            }
        });
        if (any || !changed.isEmpty()) {
            onChange.accept(changed.keySet());
        }
        if (!changedUnlisted.isEmpty()) {
            onUnlistedChange.accept(changedUnlisted);
        }
    }

    private void refreshUnlisted(String member, Set<String> changed) {
        changed.addAll(Objects.requireNonNullElse(unlisted.remove(member), Collections.emptySet()));
        Member known = loop.member(member);
        if (known == null || !known.damped()) {
            return;
        }
        Set<String> names = new TreeSet<>();
        for (String id : serviceIds(member)) {
            ServiceFact fact = fact(member, id);
            if (fact != null && fact.service() != null) {
                names.add(fold(fact.service().name()));
            }
        }
        unlisted.put(member, names);
        changed.addAll(names);
    }

    /** Returns whether the member as a whole has changed. */
    private boolean refresh(String member, Set<String> ids, Map<String, Listing> changed) {
        Provider before = providers.get(member);
        TreePMap<String, ServiceInstance> instances = before == null ? TreePMap.empty() : before.instances;
        Host host = hostIfListed(member);
        refreshFailed(member, lastKnown(member, before, host != null), changed);
        if (before == null && host == null) {
            return false;
        }
        boolean otherHost = before == null || !before.host.equals(host);
        if (otherHost) {
            ids.addAll(instances.keySet());
            ids.addAll(serviceIds(member));
        } else if (before != null) {
            host = before.host; // one copy for all its instances
        }
        for (String id : ids) {
            ServiceInstance was = instances.get(id);
            ServiceInstance is = host == null ? null : instance(member, host, fact(member, id));
            if (!Objects.equals(was, is)) {
                instances = is == null ? instances.minus(id) : instances.plus(id, is);
                edit(changed, was, Listing::without);
                edit(changed, is, Listing::with);
            }
        }
        if (host == null || (instances.isEmpty() && host.checks.size() == 1)) {
            return providers.remove(member) != null;
        }
        providers.put(member, new Provider(process(member), host, instances));
        return otherHost;
    }

    /**
     * Returns the instances to keep of a member that has failed, or null. If the failure is in doubt, they stay until
     * the member has confirmed them, and a newcomer that has never listed the member reads them from its facts.
     */
    private @Nullable Provider lastKnown(String member, @Nullable Provider before, boolean listed) {
        Member known = loop.member(member);
        Provider kept = failedProviders.get(member);
        if (known == null) {
            ClusterMember told = doubt.unlisted().get(member);
            return told == null ? null : fromFacts(told, kept);
        } else if (known.state() == MemberState.DEAD) {
            return before == null ? kept : before;
        }
        boolean returning = kept != null
                && !listed
                && known.state().live()
                && doubt.members().contains(member)
                && ApiConversion.process(known).mayBeReplica(kept.process);
        return returning ? kept : null;
    }

    /** Facts arrive one by one, and what has been read outlasts their expiry. Returns null if they may have expired unread. */
    private @Nullable Provider fromFacts(ClusterMember member, @Nullable Provider kept) {
        String name = member.name();
        boolean readable = Views.fact(context.entries(), name, ServiceFact.INCARNATION, context.factMillis()) != null;
        if (!readable && (kept != null || factsMayHaveExpired.test(name))) {
            LastKnown told = adopted.get(name);
            return kept == null && told != null ? fromOlderMember(member, told) : kept;
        }
        Host host = host(member, Endpoints.toAddress(member.address()).host(), health(""));
        TreePMap<String, ServiceInstance> instances = kept == null ? TreePMap.empty() : kept.instances;
        for (String id : serviceIds(name)) {
            ServiceInstance instance = instance(name, host, fact(name, id));
            instances = instance == null ? instances : instances.plus(id, instance);
        }
        return new Provider(process(name), host, instances);
    }

    private static Provider fromOlderMember(ClusterMember member, LastKnown told) {
        List<CheckState> checks = new ArrayList<>(List.of(health("")));
        told.facts.stream().filter(fact -> fact.service() == null).forEach(fact -> checks.addAll(fact.checks()));
        Host host = new Host(Endpoints.toAddress(member.address()).host(), member.tags(), List.copyOf(checks));
        TreePMap<String, ServiceInstance> instances = TreePMap.empty();
        for (ServiceFact fact : told.facts) {
            ServiceInstance instance = instance(member.name(), host, fact);
            instances = instance == null ? instances : instances.plus(fact.id(), instance);
        }
        return new Provider(told.process, host, instances);
    }

    private void refreshFailed(String member, @Nullable Provider next, Map<String, Listing> changed) {
        Provider kept = next == null ? failedProviders.remove(member) : failedProviders.put(member, next);
        if (kept != null && !kept.equals(next)) {
            kept.instances.values().forEach(instance -> editFailed(changed, instance, Listing::without));
        }
        if (next != null && !next.equals(kept)) {
            next.instances.values().forEach(instance -> editFailed(changed, instance, Listing::with));
        }
    }

    private void editFailed(
            Map<String, Listing> changed,
            ServiceInstance instance,
            BiFunction<Listing, ServiceInstance, Listing> change) {
        String name = fold(instance.service().name());
        failedListings.compute(name, (key, before) -> {
            Listing after = change.apply(before == null ? empty() : before, instance);
            return after.isEmpty() ? null : after;
        });
        changed.computeIfAbsent(name, this::published);
    }

    private void edit(
            Map<String, Listing> changed,
            @Nullable ServiceInstance instance,
            BiFunction<Listing, ServiceInstance, Listing> change) {
        if (instance != null) {
            String name = fold(instance.service().name());
            changed.put(name, change.apply(changed.computeIfAbsent(name, this::published), instance));
        }
    }

    private Listing published(String name) {
        return Objects.requireNonNullElseGet(listings.get(name), this::empty);
    }

    private Listing empty() {
        return new Listing(Prng.mix(loop.nanoTime()));
    }

    /**
     * Decides whether a member's services are listed. Returns null if the member has failed or
     * left, if another process has registered them, or if it has come back and not yet confirmed them.
     * A suspect's services stay. This is not the question of {@code Presence}: a damped member runs, but gets no calls.
     */
    private @Nullable Host hostIfListed(String name) {
        Member known = loop.member(name);
        if (known == null
                || !known.state().live()
                || !ApiConversion.process(known).mayBeReplica(process(name))) {
            return null;
        }
        ClusterMember member = ApiConversion.toApi(known);
        CheckState health = health(member);
        Provider before = providers.get(name);
        // The facts of an earlier process with a clock that was ahead win until the present one has seen them.
        boolean back = before == null
                || before.process != process(name)
                || (before.host.leaving() && health.status() == HealthStatus.PASSING);
        if (back && !confirmed(known)) {
            return null;
        }
        // A successor without shared state cannot withdraw the facts under its name.
        if (!member.capabilities().contains(Capability.STATE)) {
            return null;
        }
        return host(member, known.address().host(), health);
    }

    private Host host(ClusterMember member, String address, CheckState health) {
        ServiceFact own = fact(member.name(), Services.WHOLE_MEMBER);
        List<CheckState> checks = concat(List.of(health), own == null ? List.of() : own.checks());
        boolean refuses = (Trailer.shutdown(member.meta()) & Trailer.NOT_SERVING) != 0;
        return new Host(address, member.tags(), refuses ? concat(checks, List.of(NOT_SERVING)) : checks);
    }

    private long process(String member) {
        Entry boot = context.entries().get(EntryId.first(StateKind.FACT, member));
        return boot == null ? 0 : boot.writer();
    }

    /** A member that comes back may have changed its services meanwhile, or be a new process without an id. */
    private boolean confirmed(Member member) {
        Bytes value = Views.fact(context.entries(), member.name(), ServiceFact.INCARNATION, context.factMillis());
        try {
            return value != null && Long.parseLong(value.text()) >= member.incarnation();
        } catch (NumberFormatException malformed) {
            return false;
        }
    }

    private static @Nullable ServiceInstance instance(String member, Host host, @Nullable ServiceFact fact) {
        return fact == null || fact.service() == null
                ? null
                : new ServiceInstance(
                        fact.service(), member, host.address, host.tags, concat(host.checks, fact.checks()));
    }

    private static List<CheckState> concat(List<CheckState> first, List<CheckState> second) {
        return second.isEmpty()
                ? first
                : Stream.concat(first.stream(), second.stream()).toList();
    }

    private static CheckState health(ClusterMember member) {
        return health(
                switch (member.status()) {
                    case ALIVE, SUSPECT -> "";
                    case LEAVING -> member.restarting() ? "Agent is restarting" : "Agent is leaving";
                    case LEFT, FAILED -> NOT_LIVE;
                });
    }

    /** Returns a member's own check, which passes if the text is empty. */
    static CheckState health(String trouble) {
        return new CheckState(
                CheckState.MEMBER_HEALTH,
                "Serf Health Status",
                Services.WHOLE_MEMBER,
                "",
                trouble.isEmpty() ? HealthStatus.PASSING : HealthStatus.CRITICAL,
                "",
                trouble.isEmpty() ? "Agent alive and reachable" : trouble);
    }

    private List<String> serviceIds(String member) {
        return Views.collection(context.entries(), StateKind.FACT, member).stream()
                .map(entry -> ServiceFact.serviceId(entry.id().key()))
                .filter(Objects::nonNull)
                .toList();
    }

    private @Nullable ServiceFact fact(String member, String serviceId) {
        Bytes value = Views.fact(context.entries(), member, ServiceFact.key(serviceId), context.factMillis());
        ServiceFact fact = value == null ? null : ServiceFact.decode(serviceId, value);
        if (value != null && fact == null && malformedLines.pass(loop.nanoTime())) {
            log.warn(
                    "a service of member '{}' is left out: it is malformed, or from a later release{}",
                    member,
                    malformedLines.takeHeldBack());
        }
        return fact;
    }
}
