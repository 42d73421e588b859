package dev.hearsay.node.link;

import dev.hearsay.node.runtime.ConditionKind;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What this member knows about broken links: their relays, and the {@link Path}s that use or need one. On the loop. */
final class Paths {
    /** A relay can also win against a lost segment, and then the path returns sooner than this. */
    private static final long REPORT_AFTER_NANOS = 5_000_000_000L;

    private final Links links;

    /** For live members that a direct dial has not reached. */
    private final Map<String, RelaySearch> searches = new LinkedHashMap<>();

    private final Set<DialedPath> waiting = new LinkedHashSet<>();

    /** The paths that lead through a relay, by id. */
    private final Map<String, Path> relayed = new LinkedHashMap<>();

    private final Set<Path> reported = new LinkedHashSet<>();

    Paths(Links links) {
        this.links = links;
    }

    @Nullable String relayTo(String member) {
        RelaySearch search = searches.get(member);
        return search == null ? null : search.relay();
    }

    List<String> relays() {
        return searches.values().stream()
                .map(RelaySearch::relay)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    /** Looks for a relay to the link's member. A mere carrier starts no search, or searches would spread through the cluster. */
    void search(Link link) {
        String member = link.member();
        if (link.isWanted() && links.hasTunnels(member) && links.hasTunnels(links.self())) {
            searches.computeIfAbsent(member, any -> new RelaySearch(links, member))
                    .step();
        }
    }

    /** Has the path dial through each relay that is found. */
    void await(DialedPath path) {
        waiting.add(path);
    }

    void stopAwaiting(DialedPath path) {
        waiting.remove(path);
    }

    void onFound(String member) {
        for (DialedPath path : List.copyOf(waiting)) {
            if (path.link.member().equals(member)) {
                path.dialThroughRelay();
            }
        }
    }

    void onRelayStopping(Tunnel tunnel) {
        forget(tunnel.peer, tunnel.relay());
        for (Path path : List.copyOf(relayed.values())) {
            if (path instanceof DialedPath dialed && path.link.member().equals(tunnel.peer)) {
                await(dialed);
                if (!dialed.dialThroughRelay()) {
                    search(path.link);
                }
            }
        }
    }

    /** The relay no longer reaches the member. */
    void forget(String member, String relay) {
        RelaySearch search = searches.get(member);
        if (search != null) {
            search.forget(relay);
        }
    }

    /** The member needs no relay, because it has answered directly or is gone. */
    void forget(String member) {
        RelaySearch search = searches.remove(member);
        if (search != null) {
            search.cancel();
        }
    }

    void stop() {
        List.copyOf(searches.keySet()).forEach(this::forget);
    }

    @Nullable Path find(String id) {
        return relayed.get(id);
    }

    /** The path has begun in a tunnel. */
    void onRelayed(Path path) {
        relayed.put(path.id, path);
        links.loop.schedule(
                () -> {
                    if (path.relay() != null) {
                        reported.add(path);
                        report();
                    }
                },
                REPORT_AFTER_NANOS);
    }

    /** A path that has begun in a tunnel has another leg, or has ended. */
    void onMoved(Path path) {
        boolean changes = reported.contains(path);
        if (path.relay() == null) {
            relayed.remove(path.id, path);
            reported.remove(path);
        }
        if (changes) {
            report();
        }
    }

    private void report() {
        if (reported.isEmpty()) {
            links.loop.conditions().clear(ConditionKind.LINK_BROKEN);
            return;
        }
        String ways = reported.stream()
                .map(path -> "'" + path.link.member() + "' only through '" + path.relay() + "'")
                .distinct()
                .sorted()
                .collect(Collectors.joining(", ", "it reaches ", ", because a direct connection fails"));
        links.loop
                .conditions()
                .raise(
                        ConditionKind.LINK_BROKEN,
                        ways,
                        "allow TCP between these members, in both directions. Check firewalls, network policies and routes");
    }
}
