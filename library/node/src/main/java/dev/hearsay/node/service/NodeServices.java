package dev.hearsay.node.service;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.Refusals;
import dev.hearsay.api.service.Check;
import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Prefer;
import dev.hearsay.api.service.Registration;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.core.Event;
import dev.hearsay.core.Node;
import dev.hearsay.core.Prng;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.NoDataYet;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.presence.PossibleSplit;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Figures;
import dev.hearsay.node.runtime.Locality;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node's services, as its application sees them. Reads go to the {@link Catalog}, and changes to the {@link Registry} on the loop. */
public final class NodeServices implements Services, HandsOver {
    private final FeatureContext context;
    private final Catalog catalog;
    private final NodePresence presence;

    /** Null until the first doubt. */
    @Nullable LastKnownFetch lastKnown;

    /** Whether a look-up or a watcher has met a member whose services are missing. */
    private volatile boolean hasRefused;

    private final Registry registry;
    private final List<Watch> watches = new CopyOnWriteArrayList<>();
    private final List<Consumer<Set<String>>> followers = new CopyOnWriteArrayList<>();
    private final AtomicLong draws;
    private final PreferenceTracker preference;

    public NodeServices(FeatureContext context, CheckRunner runner) {
        this.context = context;
        this.presence = context.feature(NodePresence.class);
        this.preference = new PreferenceTracker(context);
        this.catalog = new Catalog(
                context,
                name -> presence.silenceOf(name).toNanos()
                        >= context.setup().state().leaseNanos() / 2,
                names -> {
                    tellFollowers(names);
                    watches.forEach(watch -> watch.offer(names));
                },
                this::tellFollowers);
        this.registry =
                new Registry(context.loop(), runner, context.setup().state().maxValueBytes());
        this.draws = new AtomicLong(
                Prng.mix(context.name().hashCode() ^ context.loop().nanoTime()));
        if (!presence.possibleSplit().members().isEmpty()) {
            context.loop().command(this::onTurnEnd);
        }
        // A doubt ends at a timer, outside of any turn.
        presence.onPossibleSplit(() -> context.loop().command(this::onTurnEnd));
    }

    private void tellFollowers(Set<String> names) {
        followers.forEach(follower -> follower.accept(names));
    }

    /** Returns whether a member is damped, and has an instance of that service. Any thread. */
    public boolean offersUnlisted(String member, String service) {
        return catalog.offersUnlisted(member, service);
    }

    /** Runs another feature's action on the loop whenever the instances of a service have changed, listed or not. Any thread. */
    public Cluster.Subscription follow(String service, Runnable action) {
        String folded = Catalog.fold(service);
        Consumer<Set<String>> follower = names -> {
            if (names.contains(folded)) {
                action.run();
            }
        };
        followers.add(follower);
        return () -> followers.remove(follower);
    }

    @Override
    public void onFact(EntryId id) {
        catalog.factChanged(id);
    }

    @Override
    public void onEvents(List<Event> events) {
        for (Event event : events) {
            if (event instanceof Event.MemberEvent about) {
                catalog.memberChanged(about.member().name());
                if (about.member().name().equals(context.name())) {
                    preference.checkTag();
                }
            }
        }
        onTurnEnd();
    }

    @Override
    public void onTurnEnd() {
        catalog.refresh(presence.possibleSplit());
        registry.confirm(context.name());
        if (lastKnown == null && !presence.possibleSplit().members().isEmpty()) {
            lastKnown = new LastKnownFetch(context, catalog, this::awaited, this::onTurnEnd);
            context.loop().command(lastKnown::answerOthers);
        }
        if (lastKnown != null && !awaited().isEmpty()) {
            lastKnown.begin();
        } else if (hasRefused) {
            hasRefused = false;
            watches.forEach(Watch::repeat);
            context.loop().conditions().clear(ConditionKind.CATALOG_UNKNOWN);
        }
    }

    @Override
    public boolean hasCallers() {
        return !registry.registrations().isEmpty();
    }

    @Override
    public Step begin(Stage stage, TimeLeft time) {
        // The second call covers a first service that was registered during the drain period.
        if (stage == Stage.DRAIN || stage == Stage.FINISH_WORK) {
            registry.withdraw();
        }
        return Step.DONE;
    }

    @Override
    public CompletableFuture<Void> stop() {
        registry.stop();
        return HandsOver.super.stop();
    }

    /** Like {@link #allInstances}, but also answers while the member joins. Any thread. */
    public List<ServiceInstance> knownInstances(String name) {
        return catalog.listing(name).all();
    }

    private Listing listing(String name) {
        context.lifecycle().reads().check();
        return catalog.listing(requireNonNull(name, "name is null"));
    }

    /** Returns what an application picks from. That is empty only if this member knows all that it would get. */
    private Listing usable(String name) {
        Listing usable = listing(name).usable();
        if (presence.possibleSplit().fromSeveral() && usable.healthy().isEmpty()) {
            refuseWhileAwaiting(awaited());
        }
        return usable;
    }

    @Override
    public List<String> names() {
        context.lifecycle().reads().check();
        return catalog.names();
    }

    @Override
    public List<ServiceInstance> instances(String name) {
        return usable(name).healthy();
    }

    @Override
    public List<ServiceInstance> allInstances(String name) {
        return listing(name).all();
    }

    @Override
    public List<ServiceInstance> instancesOn(String member) {
        checkReadOf(member);
        return catalog.instancesOn(member);
    }

    /** A member always knows its own services. */
    private void checkReadOf(String member) {
        if (!requireNonNull(member, "member is null").equals(context.name())) {
            context.lifecycle().reads().check();
        }
    }

    /** Like {@link #names}, with the services that only failed members have. Any thread. */
    public List<String> namesWithFailed() {
        context.lifecycle().reads().check();
        return catalog.names(Listing::withFailed);
    }

    /** Like {@link #allInstances}, with the instances on failed members, which are critical. Any thread. */
    public List<ServiceInstance> instancesWithFailed(String name) {
        return requireKnown(listing(name).withFailed().all(), instance -> true);
    }

    /** Like {@link #instancesOn}, but the instances of a failed member are listed, and critical. Any thread. */
    public List<ServiceInstance> instancesWithFailedOn(String member) {
        List<ServiceInstance> listed = instancesOn(member);
        return listed.isEmpty() ? catalog.failedInstancesOn(member) : listed;
    }

    /**
     * Like {@link #instancesWithFailed}, for a client that routes calls. If no healthy instance is wanted, the
     * instances of members whose failure is in {@link PossibleSplit} have their last known status. Any thread.
     *
     * @param wanted the client's selection, which the caller still has to apply
     */
    public List<ServiceInstance> discover(String name, Predicate<ServiceInstance> wanted) {
        return requireKnown(listing(name).discover(wanted).all(), wanted);
    }

    /** Returns the instances of a failed member that {@link #discover} gives their last known status. Any thread. */
    public List<ServiceInstance> lastKnownOn(String member) {
        return catalog.lastKnownOn(member);
    }

    /** Returns the members that may run, and whose services this member does not know. */
    private List<String> awaited() {
        Set<String> unlisted = presence.possibleSplit().unlisted().keySet();
        return unlisted.isEmpty()
                ? List.of()
                : unlisted.stream().filter(name -> !catalog.hasFailed(name)).toList();
    }

    private void refuseWhileAwaiting(List<String> names) {
        if (!names.isEmpty()) {
            // An answer of DNS has no room for the reason.
            context.loop()
                    .conditions()
                    .raise(
                            ConditionKind.CATALOG_UNKNOWN,
                            "lookups fail, because " + CatalogUnknown.CAUSE,
                            CatalogUnknown.remedy(names));
            if (!hasRefused) {
                hasRefused = true;
                // The services may have arrived since the caller looked.
                context.loop().command(this::onTurnEnd);
            }
            throw new CatalogUnknown(names);
        }
    }

    /** Returns the instances. If none is wanted, this member must know the services of all that may run. Any thread. */
    public List<ServiceInstance> requireKnown(List<ServiceInstance> found, Predicate<ServiceInstance> wanted) {
        if (found.stream().noneMatch(wanted)) {
            refuseWhileAwaiting(awaited());
        }
        return found;
    }

    /** Returns whether this member has lost all others, and several at once. Any thread. */
    public boolean isCutOffFromSeveral() {
        PossibleSplit doubt = presence.possibleSplit();
        return doubt.alone() && doubt.fromSeveral();
    }

    @Override
    public List<CheckState> memberChecks(String member) {
        checkReadOf(member);
        return context.members().find(member).map(catalog::checks).orElse(List.of());
    }

    @Override
    public Optional<ServiceInstance> random(String name) {
        return drawZone(name).at(Prng.mix(draws.incrementAndGet()));
    }

    @Override
    public Optional<ServiceInstance> roundRobin(String name) {
        ZonePreference preferred = preference.current();
        Listing usable = usable(name);
        return (preferred == null ? usable : usable.zones(preferred).next()).next();
    }

    @Override
    public void examine(Checkup checkup) {
        ServiceChecks.examineAddresses(context.members(), this, checkup);
        if (preference.current() != null
                && context.lifecycle().reads().isOpen()
                && awaited().isEmpty()) {
            ServiceChecks.examineRegions(context.members().self(), this, checkup);
        }
    }

    @Override
    public void prefer(Prefer scope) {
        preference.prefer(requireNonNull(scope, "scope is null"));
    }

    @Override
    public List<ServiceInstance> candidates(String name) {
        return drawZone(name).healthy();
    }

    private Listing drawZone(String name) {
        ZonePreference preferred = preference.current();
        Listing usable = usable(name);
        return preferred == null ? usable : usable.zones(preferred).at(Prng.mix(draws.incrementAndGet()));
    }

    /** Returns the preferred ones of these instances, for a client that keeps one answer for many calls. Any thread. */
    public List<ServiceInstance> narrow(List<ServiceInstance> healthy) {
        ZonePreference preferred = preference.current();
        return preferred == null ? healthy : preferred.narrow(healthy);
    }

    @Override
    public CompletableFuture<Optional<ServiceInstance>> nearest(String name) {
        List<ServiceInstance> instances;
        try {
            instances = instances(name);
        } catch (NoDataYet notYet) {
            return CompletableFuture.failedFuture(notYet);
        }
        Locality own = preference.own();
        Comparator<ServiceInstance> byLocality =
                Comparator.comparingInt(instance -> own.distance(Locality.of(instance.memberTags())));
        return context.promises()
                .ask((node, now) -> instances.stream()
                        .filter(instance -> instance.weight() > 0)
                        .min(byLocality.thenComparingLong(instance -> distance(node, instance.member()))));
    }

    private long distance(Node node, String member) {
        if (member.equals(context.name())) {
            return Long.MIN_VALUE;
        }
        return Figures.roundTrip(node, context.name(), member)
                .map(Duration::toNanos)
                .orElse(Long.MAX_VALUE);
    }

    @Override
    public Cluster.Subscription watch(String name, Consumer<? super List<ServiceInstance>> listener) {
        String folded = Catalog.fold(requireNonNull(name, "name is null"));
        requireNonNull(listener, "listener is null");
        AtomicReference<@Nullable List<ServiceInstance>> told = new AtomicReference<>();
        Watch watch = new Watch(folded, names -> {
            List<ServiceInstance> instances;
            try {
                instances = instances(folded);
            } catch (CatalogUnknown notYet) {
                // The watch is repeated when the services are known.
                return;
            }
            if (!instances.equals(told.getAndSet(instances))) {
                listener.accept(instances);
            }
        });
        watches.add(watch);
        watch.offer(Collections.singleton(folded));
        return watch.queue;
    }

    @Override
    public Cluster.Subscription watchAll(Consumer<? super Set<String>> listener) {
        Watch watch = new Watch(null, requireNonNull(listener, "listener is null"));
        watches.add(watch);
        return watch.queue;
    }

    @Override
    public CompletableFuture<Void> register(Registration registration) {
        requireNonNull(registration, "registration is null");
        return run(() -> registry.register(registration, null));
    }

    @Override
    public CompletableFuture<Void> registerInMaintenance(Registration registration, String reason) {
        requireNonNull(registration, "registration is null");
        requireNonNull(reason, "reason is null");
        return run(() -> registry.register(registration, reason));
    }

    @Override
    public CompletableFuture<Boolean> deregister(String serviceId) {
        requireNonNull(serviceId, "serviceId is null");
        return remove(() -> registry.deregister(serviceId));
    }

    @Override
    public CompletableFuture<Void> addCheck(String serviceId, Check check) {
        requireNonNull(serviceId, "serviceId is null");
        requireNonNull(check, "check is null");
        return run(() -> registry.addCheck(serviceId, check));
    }

    @Override
    public CompletableFuture<Boolean> removeCheck(String checkId) {
        requireNonNull(checkId, "checkId is null");
        return remove(() -> registry.removeCheck(checkId));
    }

    @Override
    public CompletableFuture<Void> report(String checkId, HealthStatus status, String output) {
        requireNonNull(checkId, "checkId is null");
        requireNonNull(status, "status is null");
        requireNonNull(output, "output is null");
        return run(() -> registry.report(checkId, status, output));
    }

    @Override
    public CompletableFuture<Void> beginMaintenance(String serviceId, String reason) {
        requireNonNull(serviceId, "serviceId is null");
        requireNonNull(reason, "reason is null");
        return run(() -> registry.maintenance(serviceId, reason));
    }

    @Override
    public CompletableFuture<Void> endMaintenance(String serviceId) {
        requireNonNull(serviceId, "serviceId is null");
        return run(() -> registry.maintenance(serviceId, null));
    }

    @Override
    public List<Registration> registrations() {
        return registry.registrations();
    }

    @Override
    public List<CheckState> localChecks() {
        return registry.checks();
    }

    private CompletableFuture<Void> run(Runnable change) {
        CompletableFuture<Void> promise = newPromise();
        context.promises()
                .post(
                        promise,
                        0,
                        () -> settle(promise, () -> {
                            change.run();
                            return null;
                        }));
        return promise;
    }

    /** A removal is never refused for lack of room. */
    private CompletableFuture<Boolean> remove(Supplier<@Nullable Boolean> removal) {
        CompletableFuture<Boolean> promise = newPromise();
        context.loop().command(() -> settle(promise, removal));
        return promise;
    }

    private <T> CompletableFuture<T> newPromise() {
        return context.promises()
                .reported("a change of a service or check", context.promises().make());
    }

    private <T> void settle(CompletableFuture<T> promise, Supplier<@Nullable T> change) {
        try {
            context.promises().complete(promise, change.get());
        } catch (IllegalArgumentException | IllegalStateException | NoSuchElementException refused) {
            context.promises().fail(promise, Refusals.of(refused));
        }
    }

    /** Collects changed names while its listener is busy, so at most one call waits and no change is lost. */
    private final class Watch {
        private final @Nullable String only;
        private final ListenerQueue<String> queue;
        private final Runnable retry = this::wake;
        private Set<String> pending = new TreeSet<>();
        private boolean changed;

        Watch(@Nullable String only, Consumer<? super Set<String>> listener) {
            this.only = only;
            this.queue =
                    new ListenerQueue<>(cause -> deliver(listener), 1, context.callbacks(), () -> watches.remove(this));
        }

        void offer(Set<String> names) {
            if (only == null || names.contains(only)) {
                add(only == null ? names : Collections.singleton(only));
                wake();
            }
        }

        void repeat() {
            if (only != null) {
                offer(Collections.singleton(only));
            }
        }

        private void wake() {
            queue.offer("a change of services");
        }

        private void deliver(Consumer<? super Set<String>> listener) {
            if (!context.lifecycle().reads().postpones(retry)) {
                take().ifPresent(listener);
            }
        }

        private synchronized void add(Set<String> names) {
            pending.addAll(names);
            changed = true;
        }

        private synchronized Optional<Set<String>> take() {
            Optional<Set<String>> names =
                    changed ? Optional.of(Collections.unmodifiableSet(pending)) : Optional.empty();
            pending = new TreeSet<>();
            changed = false;
            return names;
        }
    }
}
