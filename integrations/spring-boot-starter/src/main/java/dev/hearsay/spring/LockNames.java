package dev.hearsay.spring;

import static java.util.stream.Collectors.joining;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.IntegrationConditions;
import dev.hearsay.wire.Capability;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.core.env.Environment;

/**
 * Turns ShedLock's names into those of leases, which belong to the application unless a namespace shares them. Thread-safe.
 *
 * <p>Without a namespace, 0.9.0 gave all applications the same <em>former</em> names. Those still exclude its instances, and
 * stored cooldowns have them.
 */
final class LockNames {
    private static final String NAMESPACE = "hearsay.jobs.namespace";
    private static final String FORMER_PREFIX = "shedlock:";
    private static final String CONDITION = "lock_no_longer_shared";

    /** Further names are not checked, because an application may have a lock for each order. */
    private static final int MAX_CHECKED = 1024;

    private final Cluster cluster;
    private final String application;
    private final String prefix;
    private final boolean hasFormerNames;
    private final boolean checksSharing;
    private final Set<String> tasks = new TreeSet<>();

    /** By former name, the other application that 0.9.0 has recorded as its user. */
    private final Map<String, String> otherUsers = new HashMap<>();

    LockNames(Cluster cluster, String namespace, Environment environment) {
        InvalidPropertyException.requireResolved(NAMESPACE, namespace);
        this.cluster = cluster;
        this.application = environment.getProperty("spring.application.name", "application");
        this.hasFormerNames = namespace.isBlank();
        boolean chosen = !hasFormerNames || environment.containsProperty(NAMESPACE);
        this.prefix = "shedlock." + (chosen ? namespace : application).strip() + ":";
        this.checksSharing = !chosen && cluster.state().config().enabled();
    }

    String of(String task) {
        return prefix + task;
    }

    /** Returns the name that the task has under 0.9.0, if that is another. */
    Optional<String> former(String task) {
        return hasFormerNames ? Optional.of(FORMER_PREFIX + task) : Optional.empty();
    }

    /** Returns whether a member of 0.9.0 may be running. A failed one may, beyond a split or after a restart. */
    boolean areFormerNamesInUse() {
        return cluster.members().stream()
                .anyMatch(member -> member.status() != ClusterMember.Status.LEFT
                        && member.capabilities().contains(Capability.LEASES)
                        && !member.capabilities().contains(Capability.SERVING));
    }

    /** Notes that the application has the task, and raises a condition while 0.9.0's records say that another has it too. */
    synchronized void checkSharing(String task) {
        if (!checksSharing || tasks.size() == MAX_CHECKED || !tasks.add(task)) {
            return;
        }
        if (tasks.size() == 1) {
            String group = cluster.leases().group();
            cluster.state()
                    .map("hearsay.shedlock" + (group.isEmpty() ? "" : "." + group), Codec.TEXT)
                    .watchWithContents(this::onUser);
        }
        report();
    }

    private synchronized void onUser(String formerName, Optional<String> user) {
        otherUsers.compute(
                formerName,
                (same, earlier) ->
                        user.filter(other -> !other.equals(application)).orElse(null));
        report();
    }

    private void report() {
        String shared = tasks.stream()
                .filter(task -> otherUsers.containsKey(FORMER_PREFIX + task))
                .map(task -> "'" + task + "' with '" + otherUsers.get(FORMER_PREFIX + task) + "'")
                .collect(joining(", "));
        IntegrationConditions conditions = cluster.feature(IntegrationConditions.class);
        if (shared.isEmpty()) {
            conditions.clear(CONDITION);
        } else {
            conditions.raise(
                    CONDITION,
                    "the application '" + application + "' has shared the ShedLock lock " + shared
                            + ". After the upgrade each has its own lock, so both run the task",
                    "if only one may run it, set " + NAMESPACE + " to the empty text in both. Otherwise this"
                            + " ends within two days of the upgrade");
        }
    }
}
