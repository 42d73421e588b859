package dev.hearsay.experiment.survivable;

import java.util.List;
import java.util.function.Predicate;

/**
 * A case of {@code switched-off.txt}, which describes it.
 *
 * @param key its name in that file
 * @param symptom a part of the failure's message
 * @param condition selects the scripts that the generator leaves out
 */
record OpenCase(String key, String symptom, Predicate<Script> condition) {
    /** In the order of the file. Add and delete an element together with its line. */
    static final List<OpenCase> ALL = List.of();

    static OpenCase named(String key) {
        return ALL.stream()
                .filter(open -> open.key.equals(key))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("the case " + key + " has no condition in OpenCase"));
    }

    boolean appliesTo(Script script) {
        return condition.test(script);
    }
}
