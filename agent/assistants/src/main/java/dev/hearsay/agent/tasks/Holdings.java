package dev.hearsay.agent.tasks;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.lease.Claim;
import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.Leases;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

/** The claims of one kind, tasks or paths, that this member and the others hold. Confined to the board's thread. */
final class Holdings {
    private final String prefix;
    private final Leases leases;
    private final String self;
    private final Executor loop;
    private final Consumer<String> onLost;
    private final Claims.Exchange exchange;
    private final Function<Claims, List<String>> ofKind;
    private final SortedMap<String, Claim> own = new TreeMap<>();

    /** @param onLost hears of a claim that has ended without {@link #release} */
    Holdings(
            String kind,
            Cluster cluster,
            Executor loop,
            Consumer<String> onLost,
            Claims.Exchange exchange,
            Function<Claims, List<String>> ofKind) {
        this.exchange = exchange;
        this.ofKind = ofKind;
        this.prefix = ItemMap.PREFIX + kind + "/";
        this.leases = cluster.leases();
        this.self = cluster.self().name();
        this.loop = loop;
        this.onLost = onLost;
    }

    /** Every name ends in a slash, so a path covers all below it, whether or not a folder of that name exists yet. */
    private String name(String key) {
        return key.equals(ProjectPaths.ROOT) ? prefix : prefix + key + "/";
    }

    private String key(String name) {
        return name.length() <= prefix.length() + 1
                ? ProjectPaths.ROOT
                : name.substring(prefix.length(), name.length() - 1);
    }

    /** Completes with whether this member got it. */
    CompletableFuture<Boolean> take(String key) {
        return leases.tryClaim(name(key))
                .thenApplyAsync(
                        granted -> {
                            granted.ifPresent(claim -> keep(key, claim));
                            return granted.isPresent();
                        },
                        loop);
    }

    private void keep(String key, Claim claim) {
        own.put(key, claim);
        var _ = claim.ended()
                .thenRunAsync(
                        () -> {
                            if (own.remove(key, claim)) {
                                onLost.accept(key);
                            }
                        },
                        loop);
    }

    /** Returns whether this member had it. */
    boolean release(String key) {
        Claim claim = own.remove(key);
        if (claim != null) {
            claim.release();
        }
        return claim != null;
    }

    boolean holds(String key) {
        return agreed(key) > 0;
    }

    /** Returns how many members agreed to this member's claim; 0 if it has none. */
    int agreed(String key) {
        Claim claim = own.get(key);
        return claim != null && claim.isHeld() ? claim.agreed() : 0;
    }

    /** Returns what this member holds, in order. */
    List<String> own() {
        return new ArrayList<>(own.keySet());
    }

    /** Returns the holder of each key. */
    SortedMap<String, String> holders() {
        SortedMap<String, String> holders = unreached();
        holders.putAll(reached());
        return holders;
    }

    /** Returns the keys of this member and of those that it reaches, each with its holder. */
    SortedMap<String, String> reached() {
        SortedMap<String, String> holders = others(leases.claims());
        own.keySet().forEach(key -> holders.put(key, self));
        return holders;
    }

    /** Returns the keys of the processes that run but cannot be reached, each with its holder. */
    SortedMap<String, String> unreached() {
        SortedMap<String, String> holders = new TreeMap<>();
        exchange.unreached().forEach(claims -> ofKind.apply(claims).forEach(key -> holders.put(key, claims.member())));
        return holders;
    }

    /** Returns the holder of a key; empty for none. */
    String holder(String key) {
        String holder =
                own.containsKey(key) ? self : others(leases.claims(name(key))).get(key);
        return holder != null ? holder : unreached().getOrDefault(key, "");
    }

    /** Gives up each claim that overlaps a later one of another member, and reports it as lost. */
    void yieldToLater(BiPredicate<String, String> overlap) {
        for (Holder other : own.isEmpty() ? List.<Holder>of() : leases.claims()) {
            if (other.name().startsWith(prefix) && !other.member().equals(self)) {
                own.forEach((key, claim) -> {
                    if (other.token() >= claim.token() && overlap.test(key, key(other.name()))) {
                        claim.release();
                    }
                });
            }
        }
    }

    /** Returns the keys of the other members, each with its holder. */
    SortedMap<String, String> others() {
        SortedMap<String, String> holders = unreached();
        holders.putAll(others(leases.claims()));
        return holders;
    }

    private SortedMap<String, String> others(List<Holder> claims) {
        SortedMap<String, String> holders = new TreeMap<>();
        for (Holder claim : claims) {
            if (claim.name().startsWith(prefix) && !claim.member().equals(self)) {
                holders.put(key(claim.name()), claim.member());
            }
        }
        return holders;
    }
}
