package dev.hearsay.agent.consul.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import java.util.Map;

/** JSON with Consul's spelling: the record component {@code serviceName} is the field {@code ServiceName}. */
public final class ConsulJson {
    public static final ObjectMapper MAPPER =
            new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.UPPER_CAMEL_CASE);

    private ConsulJson() {}

    /** Returns the text of a field in any letter case, as Go reads it; empty if it is absent or null. */
    public static String text(JsonNode object, String name) {
        for (Map.Entry<String, JsonNode> field : object.properties()) {
            if (field.getKey().equalsIgnoreCase(name) && !field.getValue().isNull()) {
                if (!field.getValue().isTextual()) {
                    throw new Refusal(400, "Request decode failed: " + name + " must be a string");
                }
                return field.getValue().textValue();
            }
        }
        return "";
    }
}
