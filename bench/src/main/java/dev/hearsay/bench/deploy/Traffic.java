package dev.hearsay.bench.deploy;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;

import dev.hearsay.api.Codec;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** The work that clients bring to random serving pods. The rates are the whole cluster's, and the same at every size. */
final class Traffic {
    /** How long a message or an invalidation has to reach everybody. */
    static final Duration DELIVERY = ofSeconds(10);

    private final SimulatedClusters sim;
    private final Ledger ledger;
    private final List<Pod> serving;
    private final Random random;
    private boolean running;
    private int keys;

    /** @param serving a live view of the pods that get traffic */
    Traffic(SimulatedClusters sim, Ledger ledger, List<Pod> serving) {
        this.sim = sim;
        this.ledger = ledger;
        this.serving = serving;
        this.random = new Random(~sim.seed());
    }

    void start(boolean allCapabilities) {
        running = true;
        every(ofMillis(50), this::callService);
        every(ofSeconds(1), this::writeConfirmed);
        if (allCapabilities) {
            every(ofMillis(50), this::updateKey);
            every(ofSeconds(1), this::publish);
            every(ofSeconds(1), this::invalidate);
        }
    }

    void stop() {
        running = false;
    }

    /** Calls a new pod by name, from a pod that has not heard of the new one if there is any. */
    void callNewcomer(Pod newcomer) {
        serving.stream()
                .filter(pod -> !pod.lists(newcomer))
                .findFirst()
                .orElseGet(this::anyPod)
                .request("call to a new member", newcomer.name);
    }

    private void every(Duration period, Consumer<Pod> work) {
        sim.after(period, () -> {
            if (running) {
                work.accept(anyPod());
                every(period, work);
            }
        });
    }

    private Pod anyPod() {
        return serving.get(random.nextInt(serving.size()));
    }

    private String nextKey() {
        return "key-" + keys++;
    }

    private void callService(Pod pod) {
        var instances = pod.cluster.services().instances(Pod.APP);
        pod.request(
                "service call", instances.get(random.nextInt(instances.size())).member());
    }

    private void updateKey(Pod pod) {
        ledger.call("key request", pod.partitions().request(nextKey(), Pod.APP, new byte[0]), reply -> {});
    }

    private void writeConfirmed(Pod pod) {
        String key = nextKey();
        var map = pod.cluster.state().confirmedByAll().map(Pod.APP, Codec.TEXT);
        ledger.call("confirmedByAll", map.put(key, "on"), done -> {
            ledger.writes.add(key);
            serving.forEach(reader -> ledger.check(reader.reads(key), "a confirmed write is not readable"));
        });
    }

    private void publish(Pod pod) {
        String message = nextKey();
        ledger.call("publish", pod.cluster.topic(Pod.APP, Codec.TEXT).publish(message), done -> {});
        afterDelivery(reader -> ledger.check(reader.messages.contains(message), "a subscriber missed a message"));
    }

    private void invalidate(Pod pod) {
        String key = nextKey();
        serving.forEach(reader -> reader.cache().get(key, missing -> "stale"));
        pod.cache().invalidate(key);
        afterDelivery(reader -> ledger.check(reader.cache().getIfPresent(key) == null, "a cache kept a stale value"));
    }

    /** Checks the pods that serve both at this moment and after {@link #DELIVERY}. */
    private void afterDelivery(Consumer<Pod> check) {
        List<Pod> before = List.copyOf(serving);
        sim.after(DELIVERY, () -> before.stream().filter(serving::contains).forEach(check));
    }
}
