package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.internal.LocalState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns ShedLock's names into those of leases, and warns if another application uses the same. Thread-safe. */
final class LockNames {
    private static final Logger log = LoggerFactory.getLogger(LockNames.class);

    /** Further names are not checked, so that a lock for each order cannot fill the shared state. */
    private static final int MAX_CHECKED = 256;

    /** Spans two runs of a daily job. */
    private static final Duration REMEMBER = Duration.ofDays(2);

    private final LocalState state;
    private final String prefix;
    private final String application;
    private final State.SharedMap<String> users;
    private final Set<String> checked = new HashSet<>();
    private final Set<String> warned = new HashSet<>();

    LockNames(Cluster cluster, String namespace, String application) {
        InvalidPropertyException.requireResolved("hearsay.jobs.namespace", namespace);
        // Instances of 0.9.0 use the same names, and stored cooldowns have them.
        this.prefix = namespace.isBlank() ? "shedlock:" : "shedlock." + namespace.strip() + ":";
        this.application = application;
        this.state = LocalState.of(cluster);
        String group = cluster.leases().group();
        // A lost entry only costs a warning.
        this.users = cluster.state()
                .confirmedBy(0)
                .map("hearsay.shedlock" + (group.isEmpty() ? "" : "." + group), Codec.TEXT);
    }

    /** Returns the name of a task's lease, and notes that this application uses it. */
    synchronized String use(String task) {
        String name = prefix + task;
        if (state.isReadable() && (checked.size() < MAX_CHECKED || checked.contains(name))) {
            checked.add(name);
            String user = users.get(name);
            if (user == null) {
                // If the write fails, only the warning is lost.
                var unused = users.put(name, application, REMEMBER);
            } else if (!user.equals(application) && warned.add(name)) {
                log.warn(
                        "The application '{}' also has a lock '{}', so one task is skipped while the other runs."
                                + " Set hearsay.jobs.namespace to keep them apart",
                        user,
                        task);
            }
        }
        return name;
    }
}
