package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.net.dns.DnsLookup;
import dev.hearsay.node.join.Seed;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Turns a seed into addresses. An IP literal stands for itself, a DNS name for all its A and AAAA records, and
 * {@code _service._proto.name} for the targets of its SRV records.
 *
 * <p>DNS is asked first, bypassing the JVM's cache. The JVM's resolver gets the names that DNS does not know.
 *
 * @param threads where a look-up may block
 * @param dns begins a look-up
 */
record SeedResolver(Executor threads, Supplier<DnsLookup> dns) {
    /** Most addresses tried of one DNS name; the rest are ignored: one answer is enough to join. */
    static final int MAX_ADDRESSES_PER_SEED = 32;

    /**
     * Finds a seed's addresses, at least one. There is no timeout beyond the system resolver's.
     *
     * @return completes on any thread; exceptionally with {@link Seed.Unresolved} if there are none
     */
    CompletableFuture<List<Address>> resolve(Seed seed) {
        byte[] literal = seed.literal();
        if (literal != null) {
            return CompletableFuture.completedFuture(List.of(Address.of(literal, seed.port())));
        }
        return CompletableFuture.supplyAsync(dns, threads)
                .thenComposeAsync(
                        lookup -> (seed.whole()
                                        ? whole(lookup, seed)
                                        : isService(seed.host()) ? services(lookup, seed) : hosts(lookup, seed))
                                .whenComplete((addresses, failure) -> lookup.close()),
                        threads);
    }

    private static CompletableFuture<List<Address>> whole(DnsLookup lookup, Seed seed) {
        return lookup.allAddresses(seed.host())
                .thenApply(found -> found.stream()
                        .map(each -> Address.of(each.getAddress(), seed.port()))
                        .toList());
    }

    private CompletableFuture<List<Address>> hosts(DnsLookup lookup, Seed seed) {
        return lookup.addresses(seed.host())
                .thenApply(found -> addresses(found, seed.port()))
                .exceptionallyAsync(unknown -> askSystem(lookup, seed), threads);
    }

    /** A name in {@code .invalid} never exists, whatever DNS does (RFC 6761). */
    private static RuntimeException unresolved(DnsLookup lookup, Seed seed, String answer) {
        return lookup.failure()
                .filter(failure -> !seed.host().matches("(?i).*\\.invalid\\.?"))
                .map(failure -> Seed.Unresolved.lookupFailed(seed, failure))
                .orElseGet(() -> new Seed.Unresolved(seed, answer));
    }

    /** Returns whether the name is that of SRV records (RFC 2782). No host name begins with an underscore. */
    private static boolean isService(String name) {
        return name.matches("_[^.]+\\._[^.]+\\..+");
    }

    private CompletableFuture<List<Address>> services(DnsLookup lookup, Seed seed) {
        return lookup.services(seed.host())
                .thenComposeAsync(services -> addressesOf(lookup, services), threads)
                .handle((found, failure) -> {
                    if (found == null || found.isEmpty()) {
                        throw unresolved(
                                lookup,
                                seed,
                                found == null ? "no SRV records" : "its SRV records name no host with an address");
                    }
                    return found;
                });
    }

    private static CompletableFuture<List<Address>> addressesOf(DnsLookup lookup, List<DnsLookup.Service> services) {
        List<CompletableFuture<List<Address>>> each = services.stream()
                .limit(MAX_ADDRESSES_PER_SEED)
                .map(service -> lookup.addresses(service.target())
                        .thenApply(found -> addresses(found, service.port()))
                        .exceptionally(unknown -> List.of()))
                .toList();
        return CompletableFuture.allOf(each.toArray(new CompletableFuture<?>[0]))
                .thenApply(all -> first(each.stream().flatMap(found -> found.join().stream())));
    }

    private static List<Address> askSystem(DnsLookup lookup, Seed seed) {
        try {
            return addresses(Arrays.asList(InetAddress.getAllByName(seed.host())), seed.port());
        } catch (UnknownHostException e) {
            throw unresolved(lookup, seed, "unknown host");
        }
    }

    private static List<Address> addresses(List<InetAddress> found, int port) {
        return first(found.stream().map(address -> Address.of(address.getAddress(), port)));
    }

    private static List<Address> first(Stream<Address> found) {
        return found.distinct().limit(MAX_ADDRESSES_PER_SEED).toList();
    }
}
