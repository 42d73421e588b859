package dev.hearsay.agent.rpc;

import dev.hearsay.agent.remote.InstanceChange;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Sends a client the present instances, and then each one that changes, until its thread is interrupted. Unlike a {@link SendQueue} it drops
 * nothing: a slow client skips states, but always gets the latest.
 */
final class ServiceStream implements Runnable {

    private final Services services;
    private final String only;
    private final SendQueue.Sink sink;
    private final Map<String, List<ServiceInstance>> sent = new HashMap<>();
    private final Set<String> changed = new TreeSet<>();

    /** An empty name stands for all services. */
    ServiceStream(Services services, String name, SendQueue.Sink sink) {
        this.services = services;
        this.only = name.toLowerCase(Locale.ROOT);
        this.sink = sink;
    }

    @Override
    public void run() {
        Cluster.Subscription subscription = services.watchAll(this::offer);
        try (subscription) {
            offer(services.names());
            while (!Thread.interrupted()) {
                for (String name : take()) {
                    sendChanges(name);
                }
            }
        } catch (InterruptedException | IOException e) {
            // The client has stopped the stream, or is gone.
        }
    }

    private synchronized void offer(Collection<String> names) {
        for (String name : names) {
            String folded = name.toLowerCase(Locale.ROOT);
            if (!only.isEmpty() && !only.equals(folded)) {
                continue;
            }
            // A service that came and went unseen is dropped, so a stalled client costs no more than the catalog.
            if (sent.containsKey(folded) || !services.allInstances(folded).isEmpty()) {
                changed.add(folded);
                notifyAll();
            } else {
                changed.remove(folded);
            }
        }
    }

    private synchronized List<String> take() throws InterruptedException {
        while (changed.isEmpty()) {
            wait();
        }
        List<String> names = List.copyOf(changed);
        changed.clear();
        return names;
    }

    private void sendChanges(String name) throws IOException {
        List<ServiceInstance> before;
        List<ServiceInstance> now;
        synchronized (this) {
            now = services.allInstances(name);
            before = sent.getOrDefault(name, List.of());
            sent.compute(name, (any, former) -> now.isEmpty() ? null : now);
        }
        for (InstanceChange change : InstanceChange.between(before, now)) {
            ServiceInstance instance = change.instance();
            String status =
                    change.removed() ? ServiceClient.GONE : instance.status().text();
            sink.send(SendQueue.Item.of(RpcServices.instance(instance, status)));
        }
    }
}
