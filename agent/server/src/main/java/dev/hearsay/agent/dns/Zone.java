package dev.hearsay.agent.dns;

import dev.hearsay.agent.dns.Naming.Subject;
import dev.hearsay.agent.dns.ResourceRecord.Address;
import dev.hearsay.agent.dns.ResourceRecord.Reference;
import dev.hearsay.agent.dns.ResourceRecord.Soa;
import dev.hearsay.agent.dns.ResourceRecord.Srv;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.node.feature.NoDataYet;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.service.NodeServices;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponseCode;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Makes the records of a name from this node's catalog. It never asks another server. One thread.
 *
 * <p>NXDOMAIN tells a resolver that nothing exists at or below a name (RFC 8020). So a name that has records of another type, or names below
 * it, gets an empty answer instead.
 */
final class Zone {
    /** The most CNAMEs that are followed within the zone. Services can name each other in a circle. A guess. */
    static final int MAX_ALIASES = 3;

    private static final Pattern HEX_ADDRESS = Pattern.compile("[0-9a-f]{8}|[0-9a-f]{32}");
    private static final Set<DnsRecordType> ALIASED =
            Set.of(DnsRecordType.A, DnsRecordType.AAAA, DnsRecordType.CNAME, DnsRecordType.ANY);

    private final Cluster cluster;
    private final Naming naming;
    private final Supplier<DnsOptions> options;
    private final MemberIndex members = new MemberIndex();

    Zone(Cluster cluster, Naming naming, Supplier<DnsOptions> options) {
        this.options = options;
        this.cluster = cluster;
        this.naming = naming;
    }

    /** A name and a type, and how many CNAMEs led there. */
    private record Question(String name, DnsRecordType type, int aliases) {
        boolean wants(ResourceRecord record) {
            return type.equals(DnsRecordType.ANY) || type.equals(record.type());
        }
    }

    Answer answer(String name, DnsRecordType type) {
        members.update(cluster.members(), cluster.feature(NodePresence.class).possibleSplit());
        try {
            return answer(new Question(name, type, 0));
        } catch (NoDataYet e) {
            return Answer.error(DnsResponseCode.SERVFAIL);
        }
    }

    DnsOptions options() {
        return options.get();
    }

    /** Answers for a name that nothing can have. */
    Answer unknown(String name) {
        return naming.parse(name).kind() == Naming.Kind.OUTSIDE
                ? Answer.error(DnsResponseCode.REFUSED)
                : nothing(false);
    }

    private Answer answer(Question question) {
        Subject subject = naming.parse(question.name());
        return switch (subject.kind()) {
            case OUTSIDE -> Answer.error(DnsResponseCode.REFUSED);
            case APEX -> apex(question);
            case BRANCH -> nothing(true);
            case UNKNOWN -> nothing(false);
            case SERVICE -> service(question, subject);
            case NODE, ADDRESS -> host(question, subject);
        };
    }

    private Answer apex(Question question) {
        if (!question.type().equals(DnsRecordType.NS)) {
            return select(question, List.of(soa()));
        }
        InetAddress ip = cluster.self().address().getAddress();
        String target = memberTarget(cluster.self().name(), ip);
        return Answer.of(
                List.of(new Reference(question.name(), DnsRecordType.NS, target)), List.of(new Address(target, ip)));
    }

    private Answer host(Question question, Subject subject) {
        InetAddress ip = addressOf(subject);
        return ip == null
                ? nothing(subject.kind() == Naming.Kind.NODE && members.hasNamesBelow(subject.name()))
                : select(question, List.of(new Address(question.name(), ip)));
    }

    private Answer service(Question question, Subject subject) {
        List<ServiceInstance> instances =
                healthy(subject.name(), subject.tag().isEmpty() ? instance -> true : tagged(subject.tag()::equals));
        if (instances.isEmpty()) {
            return nothing(!healthy(subject.name(), tagged(tag -> tag.endsWith("." + subject.tag())))
                    .isEmpty());
        }
        Answer preferred = records(question, cluster.feature(NodeServices.class).narrow(instances));
        // The preferred instances may all have addresses of the other family.
        return preferred.records().isEmpty() ? records(question, instances) : preferred;
    }

    private Answer records(Question question, List<ServiceInstance> instances) {
        return question.type().equals(DnsRecordType.SRV)
                ? locations(question, instances)
                : addresses(question, instances);
    }

    private List<ServiceInstance> healthy(String service, Predicate<ServiceInstance> selected) {
        boolean onlyPassing = options().onlyPassing();
        Predicate<ServiceInstance> wanted = selected.and(instance ->
                onlyPassing ? instance.status() == HealthStatus.PASSING : instance.status() != HealthStatus.CRITICAL);
        return cluster.feature(NodeServices.class).discover(service, wanted).stream()
                .filter(wanted)
                .toList();
    }

    private static Predicate<ServiceInstance> tagged(Predicate<String> wanted) {
        return instance ->
                instance.service().tags().stream().anyMatch(tag -> wanted.test(tag.toLowerCase(Locale.ROOT)));
    }

    /** Keeps the catalog's order, so that a truncated answer always has the same instances. HAProxy drops those that it misses. */
    private Answer locations(Question question, List<ServiceInstance> instances) {
        Set<ResourceRecord> records = new LinkedHashSet<>();
        Set<ResourceRecord> additional = new LinkedHashSet<>();
        for (ServiceInstance instance : instances) {
            InetAddress ip = NetUtil.createInetAddressFromIpAddressString(instance.host());
            String target;
            if (ip != null) {
                target = instance.service().address().isEmpty()
                        ? memberTarget(instance.member(), ip)
                        : naming.ofAddress(ip);
            } else {
                target = DnsNames.canonical(instance.host());
                if (!DnsNames.isHost(target)) {
                    continue;
                }
                ip = addressOf(naming.parse(target));
            }
            records.add(new Srv(question.name(), instance.weight(), instance.port(), target));
            if (ip != null) {
                additional.add(new Address(target, ip));
            }
        }
        return records.isEmpty() ? nothing(true) : Answer.of(List.copyOf(records), List.copyOf(additional));
    }

    /** A name cannot have both addresses and a CNAME, nor two CNAMEs. As in Consul, addresses win, and chance picks the CNAME. */
    private Answer addresses(Question question, List<ServiceInstance> instances) {
        List<ResourceRecord> records = new ArrayList<>();
        for (ServiceInstance instance : instances) {
            InetAddress ip = NetUtil.createInetAddressFromIpAddressString(instance.host());
            if (ip != null) {
                records.add(new Address(question.name(), ip));
            }
        }
        if (!records.isEmpty() || !ALIASED.contains(question.type())) {
            return select(question, records).sample(options().addressLimit());
        }
        List<String> hosts = instances.stream()
                .map(instance -> DnsNames.canonical(instance.host()))
                .filter(DnsNames::isHost)
                .toList();
        return hosts.isEmpty()
                ? nothing(true)
                : alias(question, hosts.get(ThreadLocalRandom.current().nextInt(hosts.size())));
    }

    private Answer alias(Question question, String target) {
        ResourceRecord alias = new Reference(question.name(), DnsRecordType.CNAME, target);
        if (question.wants(alias) || naming.parse(target).kind() == Naming.Kind.OUTSIDE) {
            return Answer.of(List.of(alias), List.of());
        }
        if (question.aliases() == MAX_ALIASES) {
            return Answer.error(DnsResponseCode.SERVFAIL);
        }
        Answer rest = answer(new Question(target, question.type(), question.aliases() + 1));
        return rest.authoritative() ? rest.behind(alias) : rest;
    }

    /** A member's name may be no host name, or differ from another's only in case. Then its address stands in. */
    private String memberTarget(String member, InetAddress ip) {
        String name = naming.ofMember(member);
        return DnsNames.isHost(name) && ip.equals(members.address(member)) ? name : naming.ofAddress(ip);
    }

    private @Nullable InetAddress addressOf(Subject subject) {
        if (subject.kind() == Naming.Kind.NODE) {
            return members.address(subject.name());
        }
        if (subject.kind() != Naming.Kind.ADDRESS
                || !HEX_ADDRESS.matcher(subject.name()).matches()) {
            return null;
        }
        return Endpoints.toIp(HexFormat.of().parseHex(subject.name()));
    }

    private Answer select(Question question, List<ResourceRecord> records) {
        List<ResourceRecord> wanted =
                records.stream().filter(question::wants).distinct().toList();
        return wanted.isEmpty() ? nothing(true) : Answer.of(wanted, List.of());
    }

    private Answer nothing(boolean nameExists) {
        return new Answer(
                nameExists ? DnsResponseCode.NOERROR : DnsResponseCode.NXDOMAIN, List.of(), List.of(soa()), List.of());
    }

    private Soa soa() {
        return new Soa(naming.domain(), (int) Instant.now().getEpochSecond());
    }
}
