package dev.hearsay.agent.consul.http;

import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JsonNode;

/** Renders JSON piece by piece, so that only one piece is in memory. It splits lists and maps, and no other value. */
final class JsonParts implements Iterator<byte[]> {
    /** A piece ends with the element that reaches this size. */
    static final int PART_BYTES = 32 << 10;

    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

    /** The remaining elements of each open list or map, the innermost first. */
    private final Deque<Iterator<?>> open = new ArrayDeque<>();

    private final boolean pretty;
    private final JsonGenerator json;

    JsonParts(@Nullable Object value, boolean pretty) {
        this.pretty = pretty;
        json = (pretty ? ConsulJson.MAPPER.writerWithDefaultPrettyPrinter() : ConsulJson.MAPPER.writer())
                .createGenerator(buffer);
        write(value);
    }

    @Override
    public boolean hasNext() {
        return !json.isClosed();
    }

    @Override
    public byte[] next() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        while (buffer.size() < PART_BYTES && !open.isEmpty()) {
            advance();
            json.flush();
        }
        if (open.isEmpty()) {
            json.writeRaw(pretty ? "\n" : "");
            json.close();
        }
        byte[] part = buffer.toByteArray();
        buffer.reset();
        return part;
    }

    private void advance() {
        if (open.element().hasNext()) {
            write(open.element().next());
            return;
        }
        open.pop();
        if (json.streamWriteContext().inArray()) {
            json.writeEndArray();
        } else {
            json.writeEndObject();
        }
    }

    private void write(@Nullable Object value) {
        switch (value) {
            case Map.Entry<?, ?> field -> {
                json.writeName(String.valueOf(field.getKey()));
                write(field.getValue());
            }
            case Map<?, ?> map -> {
                json.writeStartObject();
                open.push(map.entrySet().iterator());
            }
            case Iterable<?> list
            when !(value instanceof JsonNode) -> {
                json.writeStartArray();
                open.push(list.iterator());
            }
            case null, default -> json.writePOJO(value);
        }
    }
}
