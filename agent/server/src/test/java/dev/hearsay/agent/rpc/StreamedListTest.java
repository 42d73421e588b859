package dev.hearsay.agent.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StreamedListTest {
    @Test
    void aListFarAboveTheBoundIsHandedOutAndNotKept() throws IOException {
        Map<String, Object> instance = Map.of("Checks", List.of(Map.of("Output", "x".repeat(500))));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        RpcEncoder.write(bytes, Map.of("Instances", Collections.nCopies(1000, instance), "Joining", "yes"), null);
        List<Integer> checks = new ArrayList<>();

        RpcMap rest = new RpcDecoder(new ByteArrayInputStream(bytes.toByteArray()), 2000)
                .nextStreamed(each -> checks.add(each.maps("Checks").size()));

        assertEquals(Collections.nCopies(1000, 1), checks);
        assertEquals(List.of(), rest.maps("Instances"));
        assertEquals("yes", rest.text("Joining"));
    }
}
