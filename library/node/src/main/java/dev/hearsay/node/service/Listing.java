package dev.hearsay.node.service;

import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.core.Prng;
import dev.hearsay.node.presence.PossibleSplit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The instances of one service at one moment. The loop pays for a change with one path of a tree, and the first reader makes the lists. Any
 * thread.
 */
public final class Listing {
    private static final double GOLDEN_RATIO = 0.6180339887498949;

    /** {@code ends} has the running sum of the healthy instances' weights. */
    @SuppressWarnings("ArrayRecordComponent") // Private, and never compared.
    private record Lists(
            List<ServiceInstance> all, List<ServiceInstance> healthy, long[] ends, long total, long stride) {}

    private final TreePMap<String, ServiceInstance> instances;

    /** Shared with later listings, so that a change does not send all callers to the first instance. */
    private final AtomicLong position;

    private final @Nullable Outage outage;

    private volatile @Nullable Lists lists;
    private volatile @Nullable ZoneListings zones;

    Listing(long seed) {
        this(TreePMap.empty(), new AtomicLong(seed >>> 2), null);
    }

    private Listing(TreePMap<String, ServiceInstance> instances, AtomicLong position, @Nullable Outage outage) {
        this.instances = instances;
        this.position = position;
        this.outage = outage;
    }

    Listing with(ServiceInstance instance) {
        return new Listing(instances.plus(key(instance), instance), position, null);
    }

    Listing without(ServiceInstance instance) {
        return new Listing(instances.minus(key(instance)), position, null);
    }

    /** Returns this listing beside the service's instances on failed members, if there are any. */
    Listing beside(@Nullable Listing failed, PossibleSplit doubt, String self) {
        Listing live = outage == null ? this : new Listing(instances, position, null);
        return failed == null ? live : new Listing(instances, position, new Outage(live, failed, doubt, self));
    }

    /** See {@link Outage#usable}. */
    Listing usable() {
        return outage == null ? this : outage.usable();
    }

    /** Returns a listing that also has the instances on failed members, which are critical. */
    Listing withFailed() {
        return outage == null ? this : outage.withCritical();
    }

    /** See {@link Outage#discover}. */
    Listing discover(Predicate<ServiceInstance> wanted) {
        return outage == null ? this : outage.discover(wanted);
    }

    private static String key(ServiceInstance instance) {
        return instance.member() + '\0' + instance.service().id();
    }

    /** Returns whether the listing has that instance, with that status. */
    boolean has(ServiceInstance instance) {
        return instance.equals(instances.get(key(instance)));
    }

    boolean isEmpty() {
        return instances.isEmpty();
    }

    /** The service's name, as its first instance spells it. */
    String name() {
        return instances.firstEntry().getValue().service().name();
    }

    public List<ServiceInstance> all() {
        return lists().all;
    }

    public List<ServiceInstance> healthy() {
        return lists().healthy;
    }

    /** Picks the instance that owns this point, with all weights laid around a circle. */
    public Optional<ServiceInstance> at(long point) {
        Lists made = lists();
        if (made.total == 0) {
            return Optional.empty();
        }
        long unit = Math.floorMod(point, made.total);
        int low = 0;
        int high = made.ends.length - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (made.ends[middle] > unit) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return Optional.of(made.healthy.get(low));
    }

    /** Picks the instances in turn. */
    public Optional<ServiceInstance> next() {
        return at(position.getAndAdd(lists().stride));
    }

    ZoneListings zones(ZonePreference preference) {
        ZoneListings made = zones;
        if (made == null || !made.follows(preference)) {
            made = new ZoneListings(preference, healthy(), Prng.mix(position.incrementAndGet()));
            zones = made;
        }
        return made;
    }

    private Lists lists() {
        Lists made = lists;
        return made == null ? makeLists() : made;
    }

    private synchronized Lists makeLists() {
        if (lists == null) {
            List<ServiceInstance> all = List.copyOf(instances.values());
            List<ServiceInstance> healthy = all.stream()
                    .filter(each -> each.status() != HealthStatus.CRITICAL)
                    .toList();
            long unit = Math.max(
                    1, healthy.stream().mapToLong(ServiceInstance::weight).reduce(0, Listing::gcd));
            long[] ends = new long[healthy.size()];
            long total = 0;
            for (int i = 0; i < ends.length; i++) {
                total += healthy.get(i).weight() / unit;
                ends[i] = total;
            }
            lists = new Lists(all, healthy, ends, total, stride(total));
        }
        return lists;
    }

    /** A step coprime to the total visits each unit of weight once a round. Near the golden ratio, it also avoids bursts. */
    private static long stride(long total) {
        long stride = Math.round(total * GOLDEN_RATIO);
        while (gcd(stride, total) != 1) {
            stride++;
        }
        return stride;
    }

    private static long gcd(long a, long b) {
        return b == 0 ? a : gcd(b, a % b);
    }
}
