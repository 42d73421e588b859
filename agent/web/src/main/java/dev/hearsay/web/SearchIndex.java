package dev.hearsay.web;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import dev.hearsay.web.Markdown.Section;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.stream.Collectors;
import org.commonmark.node.Node;

/** Writes the text and the {@linkplain Term terms} of every section as JSON, which {@code search.js} indexes in the browser. */
final class SearchIndex {
    private SearchIndex() {}

    /** Returns the sections of the documents, which are given by their path in the site. */
    static String json(Map<String, Node> documents) {
        StringWriter out = new StringWriter();
        try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
            json.writeStartArray();
            for (Map.Entry<String, Node> document : documents.entrySet()) {
                String title = Markdown.title(document.getValue());
                for (Section section : Markdown.sections(document.getValue())) {
                    boolean top = section.level() == 1;
                    String text = section.blocks().stream().map(Markdown::text).collect(Collectors.joining(" "));
                    json.writeStartObject();
                    json.writeStringField("url", document.getKey() + (top ? "" : "#" + section.anchor()));
                    json.writeStringField("page", title);
                    json.writeStringField("heading", top ? "" : section.title());
                    json.writeStringField("text", text.replaceAll("\\s+", " "));
                    writeTerms(json, section);
                    json.writeEndObject();
                }
            }
            json.writeEndArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return out.toString();
    }

    private static void writeTerms(JsonGenerator json, Section section) throws IOException {
        json.writeArrayFieldStart("terms");
        for (Node block : section.blocks()) {
            for (Term term : Markdown.all(block, Term.class).toList()) {
                json.writeStartObject();
                json.writeStringField("name", term.name());
                json.writeStringField("full", term.fullName());
                json.writeStringField("anchor", term.anchor());
                json.writeStringField("text", Markdown.text(term.row()));
                json.writeEndObject();
            }
        }
        json.writeEndArray();
    }
}
