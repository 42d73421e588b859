package dev.hearsay.agent.consul.http;

import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** JSON with Consul's spelling: the record component {@code serviceName} is the field {@code ServiceName}. */
public final class ConsulJson {
    /** With the defaults of Jackson 2, it keeps the order of fields, and ignores what follows a body, as Consul does. */
    public static final ObjectMapper MAPPER = JsonMapper.builderWithJackson2Defaults()
            .propertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE)
            // A record's components come first. Its other properties are methods, which the JVM lists in any order.
            .enable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY, MapperFeature.SORT_CREATOR_PROPERTIES_FIRST)
            .build();

    private ConsulJson() {}

    /** Returns the text of a field in any letter case, as Go reads it; empty if it is absent or null. */
    public static String text(JsonNode object, String name) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (field.getKey().equalsIgnoreCase(name) && !field.getValue().isNull()) {
                if (!field.getValue().isString()) {
                    throw new Refusal(400, "Request decode failed: " + name + " must be a string");
                }
                return field.getValue().stringValue();
            }
        }
        return "";
    }
}
