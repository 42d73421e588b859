package dev.hearsay.sim.table;

import dev.hearsay.sim.SimNode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Numbers for names, from 0. A lookup first tries the name found last and the one after it. Passes over all tables ask
 * in that order, n² times, and each step through a hash map would wait for memory.
 */
public final class Names {
    private final Map<String, Integer> numbers = new HashMap<>();

    /** By number; always longer than needed by at least one. */
    private @Nullable String[] names = new String[2];

    private int last;

    /** Numbers the names of these machines by their places in the list. */
    public static Names of(List<SimNode> nodes) {
        Names names = new Names();
        nodes.forEach(node -> names.add(node.name()));
        return names;
    }

    public int size() {
        return numbers.size();
    }

    /** Returns the number of the name; -1 if it has none. */
    @SuppressWarnings("ReferenceEquality")
    public // A shortcut: the map finds an equal name.
    int number(String name) {
        if (names[last] == name) {
            return last;
        }
        if (names[last + 1] == name) {
            return ++last;
        }
        Integer known = numbers.get(name);
        if (known == null) {
            return -1;
        }
        last = known;
        return last;
    }

    /** Numbers a name that has no number yet. */
    int add(String name) {
        last = size();
        if (last + 1 == names.length) {
            names = Arrays.copyOf(names, names.length * 2);
        }
        names[last] = name;
        numbers.put(name, last);
        return last;
    }
}
