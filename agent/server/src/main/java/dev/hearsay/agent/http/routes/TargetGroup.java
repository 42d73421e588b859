package dev.hearsay.agent.http.routes;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.api.service.Service;
import dev.hearsay.api.service.ServiceInstance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** An instance as Prometheus's {@code http_sd_configs} reads it. Prometheus drops labels that begin with two underscores after relabeling. */
record TargetGroup(
        @Field("The instance's host and port") List<String> targets,

        @Field("Labels for relabel_configs, each beginning with " + PREFIX)
        Map<String, String> labels) {
    private static final String PREFIX = "__meta_hearsay_";
    /** Prometheus 2 rejects the whole answer if one label's name has such a character. */
    private static final Pattern NOT_IN_LABEL = Pattern.compile("\\W");

    static TargetGroup of(ServiceInstance instance) {
        Service service = instance.service();
        Map<String, String> labels = new TreeMap<>();
        labels.put(PREFIX + "service", service.name());
        labels.put(PREFIX + "service_id", service.id());
        labels.put(PREFIX + "member", instance.member());
        labels.put(PREFIX + "health", instance.status().text());
        // With commas at both ends, as in consul_sd_configs, one expression finds a tag in any position.
        labels.put(PREFIX + "tags", "," + String.join(",", service.tags()) + ",");
        service.meta().forEach((key, value) -> labels.put(label("service_metadata_" + key), value));
        instance.memberTags().forEach((key, value) -> labels.put(label("member_tag_" + key), value));
        return new TargetGroup(List.of(instance.authority()), labels);
    }

    private static String label(String name) {
        return PREFIX + NOT_IN_LABEL.matcher(name).replaceAll("_");
    }
}
