package dev.hearsay.web;

import dev.hearsay.web.Markdown.Section;
import java.io.StringWriter;
import java.util.Map;
import java.util.stream.Collectors;
import org.commonmark.node.Node;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes the text and the {@linkplain Term terms} of every section as JSON, which {@code search.js} indexes in the browser. */
final class SearchIndex {
    private SearchIndex() {}

    /** Returns the sections of the documents, which are given by their path in the site. */
    static String json(Map<String, Node> documents) {
        StringWriter out = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(ObjectWriteContext.empty(), out)) {
            json.writeStartArray();
            for (Map.Entry<String, Node> document : documents.entrySet()) {
                String title = Markdown.title(document.getValue());
                for (Section section : Markdown.sections(document.getValue())) {
                    boolean top = section.level() == 1;
                    String text = section.blocks().stream().map(Markdown::text).collect(Collectors.joining(" "));
                    json.writeStartObject();
                    json.writeStringProperty("url", document.getKey() + (top ? "" : "#" + section.anchor()));
                    json.writeStringProperty("page", title);
                    json.writeStringProperty("heading", top ? "" : section.title());
                    json.writeStringProperty("text", text.replaceAll("\\s+", " "));
                    writeTerms(json, section);
                    json.writeEndObject();
                }
            }
            json.writeEndArray();
        }
        return out.toString();
    }

    private static void writeTerms(JsonGenerator json, Section section) {
        json.writeArrayPropertyStart("terms");
        for (Node block : section.blocks()) {
            for (Term term : Markdown.all(block, Term.class).toList()) {
                json.writeStartObject();
                json.writeStringProperty("name", term.name());
                json.writeStringProperty("full", term.fullName());
                json.writeStringProperty("anchor", term.anchor());
                json.writeStringProperty("text", Markdown.text(term.row()));
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }
}
