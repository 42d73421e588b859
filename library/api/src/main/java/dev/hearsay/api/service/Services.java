package dev.hearsay.api.service;

import dev.hearsay.api.Cluster;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The services of all members. Every member holds the whole catalog, so a lookup reads memory. A service ends when its
 * member fails or leaves, and returns if the same process comes back.
 *
 * <pre>{@code
 * Services services = cluster.services();
 * services.register(Service.of("web", 8080), Check.http("http://localhost:8080/health"));
 * services.roundRobin("orders").ifPresent(instance -> System.out.println(instance.authority()));
 * }</pre>
 *
 * <p>A member that loses at least half of its cluster at once, and at least two members, may be the one that is cut off. If a service
 * then has no healthy instance left, {@link #instances} and all that chooses among them keep the last known instances.
 *
 * <p>Until the member has its cluster's data, a lookup throws a retryable {@link IllegalStateException}, and watchers
 * wait. The same holds for an empty lookup at a member that has joined during a network partition, until an older
 * member has told it the last known instances.
 *
 * <p>Any thread may call any method, and none blocks. Returned collections are immutable. Names match in any letter case.
 *
 * <p>The future of a change completes when this member's lookups show it. It fails with
 * {@link IllegalArgumentException} above a limit or for a check that the member cannot run. It fails with
 * {@link IllegalStateException} if the member is closed, or if shared state is off or full. A change that fails has no
 * effect.
 */
public interface Services {
    /** In place of a service's id: the member itself, and thereby all its services. */
    String WHOLE_MEMBER = "";

    /** The most services of one member. */
    int MAX_SERVICES = 1000;

    /** The most checks of one member and all its services. */
    int MAX_CHECKS = 2000;

    // ---- find

    /** Returns the names of all services that have an instance, healthy or not, in alphabetical order. */
    List<String> names();

    /** Returns the instances that are not critical, ordered by member and id. The list is the same object until the service changes. */
    List<ServiceInstance> instances(String name);

    /** Returns the instances on live members, including the critical ones, ordered by member and id. */
    List<ServiceInstance> allInstances(String name);

    /** Returns all instances on a member, ordered by id. */
    List<ServiceInstance> instancesOn(String member);

    /** Returns the checks of a member as a whole, {@link CheckState#MEMBER_HEALTH} first. An unknown member has none. */
    List<CheckState> memberChecks(String member);

    /** Picks an instance at random, in proportion to its {@linkplain ServiceInstance#weight weight}. Empty if none has a weight above 0. */
    Optional<ServiceInstance> random(String name);

    /** Picks the instances in turn, in proportion to their weights. Empty if none has a weight above 0. */
    Optional<ServiceInstance> roundRobin(String name);

    /**
     * Has {@link #random}, {@link #roundRobin} and {@link #candidates} keep calls in this member's zone or region. A zone
     * with less weight than the mean of its region's zones keeps that fraction of its calls, and gives the rest to zones
     * above the mean. That assumes evenly spread callers. Without the tag, the member has the condition {@code zone_unknown}.
     */
    void prefer(Prefer scope);

    /**
     * Returns the {@link #instances} among which a load balancer should choose for one call. Ask again for each call,
     * because a zone that {@linkplain #prefer spills over} gets several answers by chance.
     */
    List<ServiceInstance> candidates(String name);

    /**
     * Picks the instance with the shortest estimated round trip, among those with a weight above 0. This member comes first, then its
     * zone and its region, if it has those tags. Within each, members without a {@linkplain dev.hearsay.api.Cluster#coordinate coordinate} come last.
     */
    CompletableFuture<Optional<ServiceInstance>> nearest(String name);

    /**
     * Calls the listener with the present {@link #instances}, and again whenever they change. Calls come one at a time on the application's
     * executor. A slow listener skips lists, but always gets the latest.
     */
    Cluster.Subscription watch(String name, Consumer<? super List<ServiceInstance>> listener);

    /**
     * Calls the listener after every change of the catalog from now on, with the lower-case names of the changed services. A slow listener
     * gets several changes in one call. The set is empty if only the checks of a member without services have changed.
     */
    Cluster.Subscription watchAll(Consumer<? super Set<String>> listener);

    // ---- offer

    /**
     * Offers a service. It replaces this member's service with the same id, and that service's checks. A check with the same id keeps its
     * status until its next result, unless it becomes a TTL check. Maintenance goes on.
     */
    CompletableFuture<Void> register(Registration registration);

    /** Offers a service; see {@link #register(Registration)}. Without checks it passes as long as its member lives. */
    default CompletableFuture<Void> register(Service service, Check... checks) {
        return register(new Registration(service, Arrays.asList(checks)));
    }

    /** Registers a service and begins its maintenance in one step, so it gets no call before {@link #endMaintenance}. */
    CompletableFuture<Void> registerInMaintenance(Registration registration, String reason);

    /** Withdraws a service of this member, and its checks. Completes with whether it was registered. */
    CompletableFuture<Boolean> deregister(String serviceId);

    /**
     * Adds a check to a service or to the {@link #WHOLE_MEMBER}, in place of its check with the same id. The check needs an id or a name,
     * and each is the default of the other. Fails with {@link java.util.NoSuchElementException} if this member has no such service.
     */
    CompletableFuture<Void> addCheck(String serviceId, Check check);

    /** Removes a check of this member. Completes with whether it was registered. */
    CompletableFuture<Boolean> removeCheck(String checkId);

    /**
     * Sets the status of a TTL check, and restarts its time to live. Fails with {@link java.util.NoSuchElementException} if this member has
     * no such check, and with {@link IllegalArgumentException} if the check has another type.
     */
    CompletableFuture<Void> report(String checkId, HealthStatus status, String output);

    /**
     * Makes a service or the {@link #WHOLE_MEMBER} critical until {@link #endMaintenance}. Fails with
     * {@link java.util.NoSuchElementException} if this member has no such service.
     */
    CompletableFuture<Void> beginMaintenance(String serviceId, String reason);

    /** Ends maintenance, if there is any. Fails as {@link #beginMaintenance} does. */
    CompletableFuture<Void> endMaintenance(String serviceId);

    /** Returns this member's services with the definitions of their checks, ordered by id. */
    List<Registration> registrations();

    /** Returns all checks of this member and its services with their latest output, including maintenance. */
    List<CheckState> localChecks();
}
