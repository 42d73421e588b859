package dev.hearsay.spring;

import dev.hearsay.TransportMode;
import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.service.Prefer;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.util.unit.DataSize;

/**
 * The properties under {@code hearsay}. Editors show these descriptions as plain text.
 *
 * @param enabled Whether the application runs a member.
 * @param name Name of the member, unique in the cluster. Defaults to the application's name with a random suffix.
 * @param bind Address for gossip over UDP and TCP, as host, host:port or :port. Port 0 picks a free one. The default host is 0.0.0.0 with a key or TLS, and otherwise 127.0.0.1.
 * @param advertise Address at which other members reach this one, as host or host:port.
 * @param seeds Addresses or DNS names of other members, or jdbc for a table in the application's database. The member keeps asking them.
 * @param prefer Which instances lookups prefer, by the members' tags zone and region.
 * @param voters Names of the members that vote on leases, usually three. The same on all members.
 * @param leaseGroup Group whose leases this member takes. Each group has its own voters and lock names.
 * @param maxLeaseTerm Longest term of a lease, and the term of ShedLock's locks. The same in the whole group.
 * @param shedlock Whether ShedLock's locks are leases or claims. Defaults to leases if there are voters.
 * @param tags Tags of the member, at most 512 bytes in all.
 * @param encrypt Key for all gossip: 16, 24 or 32 bytes in Base64. Without a key or TLS the member stays on loopback. The value none opens it to anyone who reaches the port.
 * @param transport How members reach each other. Defaults to udp, or to tcp with a TLS bundle.
 * @param label Label of the cluster. Members with different labels ignore each other.
 * @param datacenter Name of the datacenter. Members that name different ones do not join.
 * @param bootstrap Whether a member that finds no ready member starts a new cluster. With majority it does once most seeds have answered, and with auto also if the member and all seeds are on loopback.
 * @param joinTimeout How long the start waits for a seed, or for the next part of the catalog, before it goes on without them.
 * @param drain How long the web server keeps accepting requests at shutdown, after the service is withdrawn.
 * @param shutdownTimeout How long the member's shutdown may take, including the drain. Set it below the supervisor's grace period. With 0 the default deadlines apply, which fit 25 seconds unless the drain is above 2 seconds, a job holds its lock, or shared state is still being transferred.
 * @param leaveBudget Like shutdown-timeout, but without the drain and the destruction of beans.
 */
@ConfigurationProperties("hearsay")
record HearsayProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String name,
        @DefaultValue(":7946") String bind,
        @Nullable String advertise,
        @DefaultValue List<String> seeds,
        @DefaultValue("none") Prefer prefer,
        @DefaultValue List<String> voters,
        @Nullable String leaseGroup,

        @DefaultValue("5s") @DurationUnit(ChronoUnit.SECONDS)
        Duration maxLeaseTerm,

        @Nullable Locks shedlock,
        @DefaultValue Map<String, String> tags,
        @Nullable String encrypt,
        @Nullable TransportMode transport,
        @DefaultValue Tls tls,
        @Nullable String label,
        @Nullable String datacenter,
        @DefaultValue("auto") Bootstrap bootstrap,

        @DefaultValue("10s") @DurationUnit(ChronoUnit.SECONDS)
        Duration joinTimeout,

        @DefaultValue("2s") @DurationUnit(ChronoUnit.SECONDS)
        Duration drain,

        @DefaultValue("0s") @DurationUnit(ChronoUnit.SECONDS)
        Duration shutdownTimeout,

        @DefaultValue("0s") @DurationUnit(ChronoUnit.SECONDS)
        Duration leaveBudget,

        @DefaultValue Jobs jobs,
        @DefaultValue Store state,
        @DefaultValue Stomp stomp,
        @DefaultValue Bus bus,
        @DefaultValue Registration registration) {

    /**
     * Mutual TLS between members.
     *
     * @param bundle Name of the SSL bundle with this member's certificate and the trusted CAs.
     * @param peers Patterns for the DNS, URI or IP names of the certificates that may join.
     * @param name Template that binds each member's name to its certificate, such as {member}.orders.shop.svc.
     * @param denyFile File with the names of certificates that are shut out, one a line.
     */
    record Tls(
            @Nullable String bundle,
            @DefaultValue List<String> peers,
            @Nullable String name,
            @Nullable String denyFile) {}

    /** What ShedLock's locks are. */
    enum Locks {
        LEASES,
        CLAIMS
    }

    /**
     * Work that runs under a lock.
     *
     * @param namespace Applications with the same namespace, even an empty one, share ShedLock's names. Unless it is set, it is spring.application.name. Changing it renames all locks.
     * @param enforceLockAtMostFor Whether a task that passes lockAtMostFor loses its lock. Otherwise it gets a warning.
     * @param shutdownTimeout How long the shutdown waits for locked work before beans are destroyed. If set, it also applies to listeners, and the handoff of partitions waits for both.
     */
    record Jobs(
            @DefaultValue("") String namespace,
            @DefaultValue("false") boolean enforceLockAtMostFor,

            @DefaultValue("30s") @DurationUnit(ChronoUnit.SECONDS)
            Duration shutdownTimeout) {}

    /**
     * Where shared state is kept, and how fast it is sent.
     *
     * @param file File that keeps shared state across restarts.
     * @param sync Whether a write completes only after fsync, as it does by default. With false, a power cut can lose the last 5 s of the file.
     * @param rate Most shared state to send in a second. By default, bulk writes go as fast as the network carries them.
     */
    record Store(
            @Nullable String file,
            @Nullable Boolean sync,
            @Nullable DataSize rate) {}

    /**
     * STOMP without an external broker.
     *
     * @param enabled Whether messages of the simple broker reach the clients of all instances of this application.
     */
    record Stomp(@DefaultValue("false") boolean enabled) {}

    /**
     * Spring Cloud Bus without a broker.
     *
     * @param enabled Whether the events of Spring Cloud Bus travel over a topic.
     */
    record Bus(@DefaultValue("false") boolean enabled) {}

    /**
     * The web server as a service. The prefix is not {@code service}, because Kubernetes sets {@code HEARSAY_SERVICE_PORT}.
     *
     * @param enabled Whether to register the application as a service.
     * @param name Name of the service. Defaults to spring.application.name.
     * @param address Host that clients call. Defaults to server.address, or the member's address.
     * @param port Port that clients call. Defaults to the web server's port.
     * @param tags Tags of the service.
     * @param metadata Metadata of the service, such as zone or weight.
     * @param readinessInterval How often a configured readiness group is checked, besides after a failed load or handler of an entity. Zero leaves the group out.
     */
    record Registration(
            @DefaultValue("true") boolean enabled,
            @Nullable String name,
            @Nullable String address,
            @Nullable Integer port,
            @DefaultValue List<String> tags,
            @DefaultValue Map<String, String> metadata,

            @DefaultValue("5s") @DurationUnit(ChronoUnit.SECONDS)
            Duration readinessInterval) {}

    /** Returns the fixed seeds without blanks, and refuses what cannot be one. */
    List<String> checkedSeeds() {
        List<String> checked = seeds.stream()
                .map(String::strip)
                .filter(seed -> !seed.isEmpty() && !SeedTableConfiguration.namesTable(seed))
                .toList();
        for (String seed : checked) {
            if (seed.matches("(?i)jdbc:[a-z].*")) {
                throw new InvalidPropertyException(
                        "hearsay.seeds", "write only jdbc here, and the URL in spring.datasource.url");
            }
            if (InvalidPropertyException.requireResolved("hearsay.seeds", seed)
                    .chars()
                    .allMatch(Character::isDigit)) {
                throw new InvalidPropertyException(
                        "hearsay.seeds", "seed '" + seed + "' is a number. Write host or host:port");
            }
        }
        return checked;
    }

    /** Leaves out the key. */
    @Override
    public String toString() {
        return "HearsayProperties[name=" + name + ", bind=" + bind + ", seeds=" + seeds + "]";
    }
}
