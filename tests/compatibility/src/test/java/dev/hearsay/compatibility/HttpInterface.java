package dev.hearsay.compatibility;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;

/**
 * What an agent's OpenAPI document offers: a line for each route, parameter, status and field, with its type. What a request has to say
 * is marked with {@value #NEEDS}: of that, nothing may be added.
 */
final class HttpInterface {
    static final String NEEDS = " needs ";

    private final JsonNode document;
    private final Set<String> lines = new TreeSet<>();

    private HttpInterface(JsonNode document) {
        this.document = document;
    }

    static Set<String> of(JsonNode document) {
        HttpInterface http = new HttpInterface(document);
        for (Map.Entry<String, JsonNode> path : document.get("paths").properties()) {
            for (Map.Entry<String, JsonNode> operation : path.getValue().properties()) {
                http.route(operation.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey(), operation.getValue());
            }
        }
        for (Map.Entry<String, JsonNode> event : document.path("x-events").properties()) {
            http.form("event " + event.getKey(), event.getValue(), false);
        }
        return http.lines;
    }

    private void route(String route, JsonNode operation) {
        lines.add(route);
        for (JsonNode parameter : operation.path("parameters")) {
            if (parameter.path("in").asString().equals("query")) {
                String name = "?" + parameter.path("name").asString();
                lines.add(
                        route + " " + name + " " + parameter.at("/schema/type").asString());
                if (parameter.path("required").asBoolean()) {
                    lines.add(route + NEEDS + name);
                }
            }
        }
        JsonNode body = operation.path("requestBody");
        if (body.path("required").asBoolean()) {
            lines.add(route + NEEDS + "a body");
        }
        for (Map.Entry<String, JsonNode> content : body.path("content").properties()) {
            form(route + " takes " + content.getKey(), content.getValue().path("schema"), true);
        }
        for (Map.Entry<String, JsonNode> response : operation.path("responses").properties()) {
            for (Map.Entry<String, JsonNode> content :
                    response.getValue().path("content").properties()) {
                boolean refusal = response.getKey().equals("default");
                String at = refusal ? "any refusal" : route + " answers " + response.getKey() + " " + content.getKey();
                form(at, content.getValue().path("schema"), false);
            }
        }
    }

    /** Adds a line for the value and for each field in it. */
    private void form(String at, JsonNode schema, boolean request) {
        JsonNode form = schema;
        while (form.has("$ref")) {
            form = document.at(form.get("$ref").asString().substring(1));
        }
        String type = form.path("type").asString();
        lines.add((at + " " + type).strip());
        for (Map.Entry<String, JsonNode> field : form.path("properties").properties()) {
            form(at + " ." + field.getKey(), field.getValue(), request);
        }
        if (request) {
            for (JsonNode required : form.path("required")) {
                lines.add(at + NEEDS + "." + required.asString());
            }
        }
        if (form.has("items")) {
            form(at + " []", form.get("items"), request);
        }
        if (form.path("additionalProperties").isObject()) {
            form(at + " .*", form.get("additionalProperties"), request);
        }
    }
}
