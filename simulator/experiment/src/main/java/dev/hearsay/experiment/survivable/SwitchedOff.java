package dev.hearsay.experiment.survivable;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;

/** The cases that the generator does not draw, because Hearsay is known to fail them. Immutable. */
public final class SwitchedOff {
    private static final String FILE = "switched-off.txt";

    private final List<OpenCase> cases;

    SwitchedOff(List<OpenCase> cases) {
        this.cases = cases;
    }

    /** Returns the cases in {@code switched-off.txt}. */
    public static SwitchedOff listed() {
        try (InputStream file = requireNonNull(SwitchedOff.class.getResourceAsStream(FILE), FILE)) {
            return new SwitchedOff(new String(file.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(line -> OpenCase.named(line.split(" ", 2)[0]))
                    .toList());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the names of the cases, in the order of the list. */
    public List<String> names() {
        return cases.stream().map(OpenCase::key).toList();
    }

    /** Returns a copy in which the cases with these names are switched on. Other names have no effect. */
    public SwitchedOff except(Collection<String> names) {
        return new SwitchedOff(
                cases.stream().filter(each -> !names.contains(each.key())).toList());
    }

    boolean excludes(Script script) {
        return cases.stream().anyMatch(each -> each.appliesTo(script));
    }
}
