package dev.hearsay.core.state;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SortedViewTest {
    @Property(tries = 100)
    void it_and_its_ranges_read_like_a_tree_map(@ForAll Map<Byte, Integer> values, @ForAll byte a, @ForAll byte b) {
        byte from = (byte) Math.min(a, b);
        byte to = (byte) Math.max(a, b);
        NavigableMap<Byte, Integer> places = new TreeMap<>(values);
        places.replaceAll((key, value) -> value - 1);
        assertEquals(
                readings(new TreeMap<>(values), from, to),
                readings(new SortedView<>(places, place -> place + 1), from, to));
    }

    private static List<List<Object>> readings(NavigableMap<Byte, Integer> all, byte from, byte to) {
        return List.of(
                        all,
                        all.descendingMap(),
                        all.subMap(from, true, to, false),
                        all.headMap(to, true),
                        all.tailMap(from, false))
                .stream()
                .map(map -> Arrays.<Object>asList(
                        List.copyOf(map.entrySet()),
                        map.size(),
                        map.get(from),
                        map.containsKey(to),
                        map.firstEntry(),
                        map.lastEntry(),
                        map.lowerEntry(to),
                        map.floorEntry(to),
                        map.ceilingEntry(from),
                        map.higherEntry(from),
                        map.ceilingKey(to)))
                .toList();
    }
}
