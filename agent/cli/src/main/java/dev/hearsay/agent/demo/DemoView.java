package dev.hearsay.agent.demo;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Each agent's view of the members, and all their reports in order. Thread-safe: the agents' streams write, and the
 * story reads and waits.
 */
final class DemoView {
    private final Map<String, Map<String, String>> beliefs = new TreeMap<>();
    private final List<Sighting> sightings = new ArrayList<>();
    private final List<Heard> heard = new ArrayList<>();
    private final Map<String, Grant> grants = new TreeMap<>();
    private volatile Runnable onChange = () -> {};

    /**
     * An agent's report that its view of a member has changed.
     *
     * @param observer who tells
     * @param member about whom
     * @param status alive, suspect, failed, leaving or left
     * @param by the accuser, or empty
     * @param nanos when the demo heard it
     */
    record Sighting(String observer, String member, String status, String by, long nanos) {}

    /**
     * An agent's report that it has heard a user event.
     *
     * @param nanos when the demo heard of it
     */
    record Heard(String observer, String event, long nanos) {}

    /**
     * An agent's report that it holds the lease.
     *
     * @param nanos when the demo heard of it
     */
    record Grant(String holder, long token, long nanos) {}

    /** Calls that after each change, on the thread that brought it. */
    void onChange(Runnable action) {
        onChange = action;
    }

    /** Adds an agent with its present view. */
    void appear(String observer, Map<String, String> believed) {
        change(() -> beliefs.put(observer, new TreeMap<>(believed)));
    }

    /** Removes an agent and its view. */
    void vanish(String observer) {
        change(() -> beliefs.remove(observer));
    }

    /** Records a change. Reports of a removed agent are ignored. */
    void tell(Sighting sighting) {
        change(() -> {
            Map<String, String> believed = beliefs.get(sighting.observer());
            if (believed != null) {
                believed.put(sighting.member(), sighting.status());
                sightings.add(sighting);
            }
        });
    }

    /** Records that an agent has heard a user event. */
    void tell(Heard event) {
        change(() -> heard.add(event));
    }

    /** Records that an agent has got the lease. */
    void tell(Grant grant) {
        change(() -> grants.put(grant.holder(), grant));
    }

    /** Returns the latest grant to any of those agents. */
    synchronized Optional<Grant> grantTo(List<String> holders) {
        return grants.values().stream()
                .filter(grant -> holders.contains(grant.holder()))
                .max(Comparator.comparingLong(Grant::nanos));
    }

    /** Returns the reports of a user event of that name, in order. */
    synchronized List<Heard> heard(String event) {
        return heard.stream().filter(h -> h.event().equals(event)).toList();
    }

    /** Returns a member's status in an observer's view; empty if the observer does not know it, or is gone. */
    synchronized String belief(String observer, String member) {
        return beliefs.getOrDefault(observer, Map.of()).getOrDefault(member, "");
    }

    /** Returns whether the observer is there. */
    synchronized boolean present(String observer) {
        return beliefs.containsKey(observer);
    }

    /** Returns the changes from that time on, in order. */
    synchronized List<Sighting> since(long nanos) {
        return sightings.stream().filter(s -> s.nanos() - nanos >= 0).toList();
    }

    /** Waits until the view satisfies the condition; returns whether it did within the time. */
    synchronized boolean await(Predicate<DemoView> condition, long millis) throws InterruptedException {
        long deadline = System.nanoTime() + millis * 1_000_000;
        while (!condition.test(this)) {
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            wait(left);
        }
        return true;
    }

    private void change(Runnable change) {
        synchronized (this) {
            change.run();
            notifyAll();
        }
        // Outside the lock: the screen reads this view while it holds its own.
        onChange.run();
    }
}
