package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.net.host.Interfaces;
import dev.hearsay.net.host.RoutingTable;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.runtime.PublishedView;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a node's advertised address valid if the user has not set one. A machine may get its first address after the
 * node has started, or a new one later (DHCP, a laptop that moves).
 *
 * <p>The node keeps its address as long as the machine has it, whatever other interfaces come up. Only a node that is
 * alone switches to the address from which it reaches its seed. The interfaces are read on the resolvers' threads, when
 * {@link AddressCheckTimer} asks for it.
 *
 * <p>A node that is bound to one address cannot follow. It logs a warning if the machine loses that address.
 */
final class AddressWatch {
    private static final Logger log = LoggerFactory.getLogger(AddressWatch.class);

    /**
     * The pause between checks. It is a little less than a protocol period, so that each check shares a probe's
     * wake-up.
     */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(950);

    private final NodeSettings settings;
    private final InetAddress bound;
    private final Executor threads;
    private final NodeDriver driver;
    private final AddressCheckTimer doubt;

    /** The first address that was joined through, loopback aside. */
    private volatile @Nullable InetAddress seed;

    private volatile boolean looking;

    /** Whether the address was missing at the last look. */
    private volatile boolean lost;

    /** Makes a watch that does nothing yet. */
    AddressWatch(NodeResources resources, NodeDriver driver) {
        this.settings = resources.settings();
        this.bound = resources.sockets().local().getAddress();
        this.threads = resources.runtime().resolvers();
        this.driver = driver;
        this.doubt = new AddressCheckTimer(settings.config.protocolPeriodNanos(), System.nanoTime());
    }

    /** Watches until the node stops. Does nothing if the address cannot change. */
    void begin() {
        if (!fixed() || listensOnOne()) {
            driver.execute(this::askLater);
        }
    }

    /** Chooses an address that these seeds can reach, before the node joins them. Completes with the seeds. */
    CompletableFuture<List<Address>> towards(List<Address> seeds) {
        InetAddress first = seeds.stream()
                .map(each -> Endpoints.toSocket(each).getAddress())
                .filter(each -> !each.isLoopbackAddress())
                .findFirst()
                .orElse(null);
        InetAddress announced = announced();
        boolean settled = !announced.isLoopbackAddress()
                && (seed != null || driver.snapshot().live() > 1);
        if (fixed() || first == null || settled) {
            return CompletableFuture.completedFuture(seeds);
        }
        InetAddress source = RoutingTable.OF_KERNEL.source(first);
        if (source == null) {
            return CompletableFuture.completedFuture(seeds);
        }
        seed = first;
        return source.equals(announced)
                ? CompletableFuture.completedFuture(seeds)
                : CompletableFuture.supplyAsync(
                        () -> {
                            choose(announced);
                            return seeds;
                        },
                        threads);
    }

    private boolean fixed() {
        return settings.advertiseHost != null || !bound.isAnyLocalAddress();
    }

    private boolean listensOnOne() {
        return !bound.isAnyLocalAddress() && !bound.isLoopbackAddress();
    }

    private InetAddress announced() {
        return Endpoints.toSocket(driver.snapshot().self().address()).getAddress();
    }

    private void askLater() {
        driver.scheduleWithSlack(this::onDue, PAUSE_NANOS, settings.config.protocolPeriodNanos());
    }

    private void onDue() {
        if (driver.stopped()) {
            return;
        }
        askLater();
        if (!looking && inDoubt()) {
            looking = true;
            try {
                threads.execute(this::look);
            } catch (RejectedExecutionException e) {
                looking = false;
                log.debug("member '{}' is gone, and its threads too", settings.name);
            }
        }
    }

    private boolean inDoubt() {
        PublishedView view = driver.snapshot();
        long pings = view.figures().get(Counter.PINGS_RECEIVED) + view.figures().get(Counter.HEARTBEATS);
        return doubt.raised(pings, lost || view.live() > 1, System.nanoTime());
    }

    private void look() {
        try {
            InetAddress announced = announced();
            if (listensOnOne()) {
                lookAtBound();
            } else {
                lost = announced.isLoopbackAddress() || !Interfaces.has(announced);
                if (lost) {
                    choose(announced);
                }
            }
        } finally {
            looking = false;
        }
    }

    private void lookAtBound() {
        boolean missing = !Interfaces.has(bound);
        if (lost != missing) {
            lost = missing;
            String address = NetUtil.toAddressString(bound);
            if (lost) {
                driver.conditions()
                        .raise(
                                ConditionKind.ADDRESS_LOST,
                                "listens on " + address
                                        + " only, which this machine has no longer, so others cannot reach it",
                                "restart it, or bind it to 0.0.0.0 or [::] so that it follows address changes");
            } else {
                driver.conditions().clear(ConditionKind.ADDRESS_LOST);
                log.info("member '{}' listens on {}, which this machine has again", settings.name, address);
            }
        }
    }

    /** Advertises the best available address, if there is one. */
    private void choose(InetAddress announced) {
        InetAddress found = OwnAddress.find(settings, bound, seed);
        if (found == null || found.equals(announced)) {
            return;
        }
        Address next = Address.of(
                found.getAddress(), driver.snapshot().self().address().port());
        if (!settings.rules.reaches(next)) {
            log.warn(
                    "member '{}' still announces {}: this machine has {}, which is in no allowed network",
                    settings.name,
                    NetUtil.toAddressString(announced),
                    next.host());
            return;
        }
        log.info(
                "member '{}' announces {} from now on, instead of {}",
                settings.name,
                next.host(),
                NetUtil.toAddressString(announced));
        driver.execute(() -> driver.turn((node, now, out) -> node.moveTo(next, now, out)));
    }
}
