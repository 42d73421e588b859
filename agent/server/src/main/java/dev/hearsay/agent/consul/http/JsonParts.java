package dev.hearsay.agent.consul.http;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;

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
        try {
            json = ConsulJson.MAPPER.createGenerator(buffer);
            if (pretty) {
                json.useDefaultPrettyPrinter();
            }
            write(value);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        try {
            while (buffer.size() < PART_BYTES && !open.isEmpty()) {
                advance();
            }
            if (open.isEmpty()) {
                json.writeRaw(pretty ? "\n" : "");
                json.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] part = buffer.toByteArray();
        buffer.reset();
        return part;
    }

    private void advance() throws IOException {
        if (open.element().hasNext()) {
            write(open.element().next());
            return;
        }
        open.pop();
        if (json.getOutputContext().inArray()) {
            json.writeEndArray();
        } else {
            json.writeEndObject();
        }
    }

    private void write(@Nullable Object value) throws IOException {
        switch (value) {
            case Map.Entry<?, ?> field -> {
                json.writeFieldName(String.valueOf(field.getKey()));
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
            case null, default -> json.writeObject(value);
        }
    }
}
