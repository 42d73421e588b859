package dev.hearsay.node.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.hearsay.api.service.CheckState;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.api.service.Service;
import dev.hearsay.core.Bytes;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceFactTest {
    private static final ServiceFact FACT = new ServiceFact(
            Service.of("w", 80).withTags("t").withMeta(Map.of("k", "v")).withWeights(2, 3),
            List.of(new CheckState("c", "n", "w", "ttl", HealthStatus.WARNING, "", "o")));

    private final byte[] bytes = FACT.encode().toArray();

    @Test
    void theFormatStaysAsDocumented() {
        String service = "01 000177 0000 0050 0001 000174 0001 00016b 000176 0002 0003";
        String checks = "0001 000163 00016e 000374746c 00077761726e696e67 0000 00016f";
        assertEquals((service + checks).replace(" ", ""), FACT.encode().hex());
    }

    @Test
    void aLaterReleaseMayAppendFields() {
        assertEquals(FACT, ServiceFact.decode("w", Bytes.of(Arrays.copyOf(bytes, bytes.length + 9))));
    }

    @Test
    void aTruncatedFactIsLeftOut() {
        for (int length = 0; length < bytes.length; length++) {
            assertNull(ServiceFact.decode("w", Bytes.of(Arrays.copyOf(bytes, length))));
        }
    }

    @Test
    void anyChangedByteGivesAValidFactOrNone() {
        for (int at = 0; at < bytes.length; at++) {
            byte[] changed = bytes.clone();
            for (int value = 0; value < 256; value++) {
                changed[at] = (byte) value;
                ServiceFact read = ServiceFact.decode("w", Bytes.of(changed));
                assertEquals(read, read == null ? null : ServiceFact.decode("w", read.encode()));
            }
        }
    }
}
