package dev.hearsay.node.service;

import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.node.presence.PossibleSplit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One service that has instances on failed members, at one moment. The first reader makes the listings. Any thread.
 *
 * <p>Those instances are critical. But if the node {@linkplain PossibleSplit doubts} a failure, and a look-up finds no
 * healthy instance, the look-up gets the instances as they were last known. A node that is alone counts only its own
 * instances as healthy, so that calls do not gather on the member that fails last.
 */
final class Outage {
    private final Listing live;
    private final Listing failed;
    private final PossibleSplit doubt;
    private final String self;

    private volatile @Nullable Listing usable;
    private @Nullable Listing withCritical;
    private @Nullable Listing withLastKnown;

    /** {@code failed} has the instances as they were before their members failed. */
    Outage(Listing live, Listing failed, PossibleSplit doubt, String self) {
        this.live = live;
        this.failed = failed;
        this.doubt = doubt;
        this.self = self;
    }

    /** Returns the listing that an application picks from. One of two members takes the other's failure for real. */
    Listing usable() {
        Listing made = usable;
        if (made == null) {
            made = doubt.fromSeveral() && lacksReachable(instance -> true) ? withLastKnown() : live;
            usable = made;
        }
        return made;
    }

    /** Returns all instances for a client that chooses the wanted ones itself. */
    Listing discover(Predicate<ServiceInstance> wanted) {
        return lacksReachable(wanted) ? withLastKnown() : withCritical();
    }

    synchronized Listing withCritical() {
        if (withCritical == null) {
            withCritical = merge(member -> false);
        }
        return withCritical;
    }

    private synchronized Listing withLastKnown() {
        if (withLastKnown == null) {
            withLastKnown = merge(doubt.members()::contains);
        }
        return withLastKnown;
    }

    private boolean lacksReachable(Predicate<ServiceInstance> wanted) {
        return !doubt.members().isEmpty()
                && live.healthy().stream()
                        .filter(instance -> !doubt.alone() || instance.member().equals(self))
                        .noneMatch(wanted);
    }

    private Listing merge(Predicate<String> keepsStatus) {
        Listing all = failed;
        for (ServiceInstance instance : failed.all()) {
            all = keepsStatus.test(instance.member()) ? all : all.with(critical(instance));
        }
        for (ServiceInstance instance : live.all()) {
            all = all.with(instance);
        }
        return all;
    }

    /** As in Consul, only the member's own check changes. */
    static ServiceInstance critical(ServiceInstance instance) {
        List<CheckState> checks = new ArrayList<>(instance.checks());
        checks.set(0, Catalog.health(Catalog.NOT_LIVE));
        return new ServiceInstance(
                instance.service(), instance.member(), instance.memberAddress(), instance.memberTags(), checks);
    }
}
