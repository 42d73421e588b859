package dev.hearsay.node.service;

import dev.hearsay.api.service.ServiceInstance;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.runtime.Members;
import java.net.InetAddress;
import java.util.regex.Pattern;

/** Tells the doctor of services that announce a loopback address to other machines. */
final class LoopbackChecks {
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost\\.?|127(\\.\\d+){3}|\\[?[0:]*:0*1]?");

    private LoopbackChecks() {}

    static void examine(Members members, Services services, Checkup checkup) {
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
}
