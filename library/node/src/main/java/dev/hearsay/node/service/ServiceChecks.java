package dev.hearsay.node.service;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.runtime.Locality;
import dev.hearsay.node.runtime.Members;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** What a member tells the doctor about services. */
final class ServiceChecks {
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost\\.?|127(\\.\\d+){3}|\\[?[0:]*:0*1]?");

    private ServiceChecks() {}

    /** Finds services that announce a loopback address to other machines. */
    static void examineAddresses(Members members, Services services, Checkup checkup) {
        InetAddress own = members.self().address().getAddress();
        boolean otherMachines = members.all().stream()
                .filter(member -> member.status().live())
                .map(member -> member.address().getAddress())
                .anyMatch(ip -> !ip.isLoopbackAddress() && !ip.equals(own));
        for (ServiceInstance instance : services.instancesOn(members.self().name())) {
            if (otherMachines && LOOPBACK.matcher(instance.host()).matches()) {
                checkup.note(
                        "service_on_loopback",
                        "the service '" + instance.service().name() + "' announces " + instance.host()
                                + ", which callers on other machines cannot reach",
                        "omit the service's address, so that callers use the member's address");
            }
        }
    }

    /**
     * Compares a member that prefers its zone or region with those that offer services. The others get no calls, so
     * their tags do not matter.
     */
    static void examineRegions(ClusterMember self, Services services, Checkup checkup) {
        Map<String, Locality> places = new TreeMap<>();
        places.put(self.name(), Locality.of(self.tags()));
        for (String name : services.names()) {
            services.instances(name).forEach(each -> places.put(each.member(), Locality.of(each.memberTags())));
        }
        List<String> without = places.entrySet().stream()
                .filter(each -> each.getValue().region().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        if (!without.isEmpty() && without.size() < places.size()) {
            checkup.problem(
                    "region_missing",
                    "only some members have the tag 'region', so calls may cross regions. It is missing on "
                            + without.size() + ", such as '" + without.get(0) + "'",
                    "give it to all members, or to none");
        }
    }
}
