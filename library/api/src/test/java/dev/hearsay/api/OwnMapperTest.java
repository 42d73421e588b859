package dev.hearsay.api;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.TimeZone;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** What {@code Codec.json(mapper, type)} takes from the application's mapper. */
class OwnMapperTest {
    private static final OffsetDateTime NEW_YEAR = OffsetDateTime.parse("2027-01-01T00:30+01:00");
    private static final OffsetDateTime IN_UTC = NEW_YEAR.withOffsetSameInstant(ZoneOffset.UTC);

    @Test
    void aTimeKeepsItsOffsetAndTheMapperItsSettings() throws IOException {
        ObjectMapper jackson2 =
                new ObjectMapper().findAndRegisterModules().disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);
        JsonMapper jackson3 = new JsonMapper();
        byte[] json = jackson3.writeValueAsBytes(NEW_YEAR);

        for (Object mapper : new Object[] {jackson2, jackson3}) {
            Codec<OffsetDateTime> codec = Codec.json(mapper, OffsetDateTime.class);
            assertArrayEquals(json, codec.encode(NEW_YEAR));
            assertEquals(NEW_YEAR, codec.decode(json));
            assertEquals(codec, Codec.json(mapper, OffsetDateTime.class));
        }
        assertEquals(IN_UTC, jackson2.readValue(json, OffsetDateTime.class));
        assertEquals(IN_UTC, jackson3.readValue(json, OffsetDateTime.class));
    }

    @Test
    void aMapperWithItsOwnZoneReadsTimesIntoThatZone() {
        JsonMapper mapper = JsonMapper.builder()
                .defaultTimeZone(TimeZone.getTimeZone("Europe/Berlin"))
                .build();
        Codec<ZonedDateTime> codec = Codec.json(mapper, ZonedDateTime.class);
        ZonedDateTime inBerlin = ZonedDateTime.parse("2027-04-01T00:30+02:00[Europe/Berlin]");

        assertEquals(inBerlin, codec.decode(codec.encode(inBerlin)));
    }
}
