package dev.hearsay.node.request;

import static dev.hearsay.wire.binary.Width.U16;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.wire.binary.BinaryReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The headers of a request on the wire: a count, then names and values, each behind its length. Numbers have two bytes. */
final class Headers {
    private Headers() {}

    /** Returns the smallest headers that fit the limit together, so that large baggage does not displace a trace's id. */
    static Map<String, String> limit(Map<String, String> headers) {
        List<Map.Entry<String, String>> bySize = new ArrayList<>(headers.entrySet());
        bySize.sort(Comparator.comparingInt(Headers::size).thenComparing(Map.Entry::getKey));
        Map<String, String> kept = new LinkedHashMap<>();
        int room = RequestInterceptor.MAX_HEADER_BYTES;
        for (Map.Entry<String, String> header : bySize) {
            room -= size(header);
            if (room < 0) {
                break;
            }
            kept.put(header.getKey(), header.getValue());
        }
        return kept;
    }

    /** A call keeps its headers while it waits, and only its body counts against the node's limits. */
    static Map<String, String> read(BinaryReader in) {
        return Collections.unmodifiableMap(limit(in.map(U16, in::text, in::text)));
    }

    private static int size(Map.Entry<String, String> header) {
        return 2 * Short.BYTES
                + header.getKey().getBytes(UTF_8).length
                + header.getValue().getBytes(UTF_8).length;
    }
}
