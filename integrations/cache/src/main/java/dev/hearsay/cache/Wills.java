package dev.hearsay.cache;

import dev.hearsay.api.StateChange;
import dev.hearsay.api.StateType;
import dev.hearsay.api.StateView;
import dev.hearsay.core.Bytes;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the invalidations of processes that were replaced before this instance heard them. A successor with the same name
 * erases a process's heartbeat, but not its will: a copy of the heartbeat that shared state shows only from then on.
 * Not thread-safe.
 */
final class Wills {
    /** Shared state treats facts with this prefix as wills. */
    static final String PREFIX = "hearsay.will/";

    private final Group group;
    private final String self;
    private final LocalCaches caches;

    /** The wills in the state that have been applied. */
    private final Set<Bytes> applied = new HashSet<>();

    /** The cluster time of this instance's first heartbeat. */
    private @Nullable Instant opened;

    Wills(Group group, LocalCaches caches) {
        this.group = group;
        this.self = group.cluster().self().name();
        this.caches = caches;
    }

    /** The length tells the group {@code a} from the group {@code a/b}. */
    static String keyPrefix(Group group) {
        return PREFIX + "cache/" + Bytes.of(group.name()).length() + "/" + group.name() + "/";
    }

    /** Takes a change of one of the group's facts. Unlike a snapshot, a change tells when a will was written. */
    void onChange(StateChange change, @Nullable Peer peer) {
        Bytes value = change.after();
        if (value != null && change.key().text().startsWith(PREFIX)) {
            // Old wills arrive with the join. After that, no wrong clock can make a will look old.
            boolean old =
                    opened != null && change.written().isBefore(opened) && caches.areYoungerThan(group.giveUpNanos());
            apply(change.collection(), value, peer, old);
        } else if (opened == null && change.own()) {
            opened = change.written();
        }
    }

    /** Applies the wills that the watcher has missed, and forgets those that have expired. */
    void review(Set<String> members, Map<String, Peer> peers) {
        StateView state = group.snapshot();
        Bytes prefix = Bytes.of(keyPrefix(group));
        Set<Bytes> present = new HashSet<>();
        for (String member : members) {
            for (StateView.Item will : state.page(StateType.FACT, member, prefix, null, Integer.MAX_VALUE)) {
                present.add(will.value());
                apply(member, will.value(), peers.get(member), false);
            }
        }
        applied.retainAll(present);
    }

    private void apply(String member, Bytes value, @Nullable Peer peer, boolean predatesCaches) {
        if (member.equals(self) || !applied.add(value)) {
            return;
        }
        Heartbeat will = Heartbeat.decode(value.toArray());
        if (will == null) {
            caches.clear(ClearCause.RESTART, member);
            return;
        }
        long heard = peer == null ? 0 : peer.heardUpTo(will.session());
        if (heard >= will.sequence()) {
            // Peer clears the caches if a session that it has heard ends without a last heartbeat.
            return;
        }
        will.listedAfter(heard).forEach(caches::apply);
        if (!will.retired() || (will.sender().reopened() && !predatesCaches)) {
            caches.clear(ClearCause.RESTART, member);
        } else if (!predatesCaches) {
            caches.clear(ClearCause.MISSED_KEYS, member, cache -> will.omitsKeysOf(cache, heard));
        }
    }
}
