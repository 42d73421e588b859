package dev.hearsay.node.service;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.service.Services;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.runtime.Locality;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a member that prefers its zone or region tells the doctor. */
final class ZoneChecks {
    private ZoneChecks() {}

    /** Compares the member with those that offer services. The others get no calls, so their tags do not matter. */
    static void examine(ClusterMember self, Services services, Checkup checkup) {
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
