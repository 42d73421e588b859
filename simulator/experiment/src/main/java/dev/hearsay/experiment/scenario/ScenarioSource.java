package dev.hearsay.experiment.scenario;

import dev.hearsay.gossipsub.sim.Attack;
import dev.hearsay.node.text.UnicodeText;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The text of a scenario that a command line names. Its readers throw {@link IllegalArgumentException}, with a message for the
 * user, if that cannot be a scenario.
 *
 * @param name what to call it in messages
 */
public record ScenarioSource(String name, String text) {
    /** The longest input that is read: more than {@link ScenarioFile} accepts in any encoding. */
    private static final int MAX_BYTES = 8 << 20;

    /** Reads the file of this name, or else the ready scenario. */
    public static ScenarioSource of(String name) throws IOException {
        Path file = Path.of(name);
        if (!Files.exists(file)
                && (ReadyScenarios.names().contains(name) || Attack.named(name).isPresent())) {
            return new ScenarioSource(name + ".yaml", ReadyScenarios.file(name));
        }
        if (!Files.exists(file)) {
            throw new IllegalArgumentException("there is no file '" + name
                    + "', and no scenario of that name comes with Hearsay: see 'hearsay sim list'");
        }
        if (Files.isDirectory(file)) {
            throw new IllegalArgumentException("'" + name + "' is a folder: a file is needed");
        }
        try (InputStream in = Files.newInputStream(file)) {
            return read(name, in);
        }
    }

    /** Reads a stream to its end. */
    public static ScenarioSource read(String name, InputStream in) throws IOException {
        byte[] bytes = in.readNBytes(MAX_BYTES + 1);
        if (bytes.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    name + " is longer than " + MAX_BYTES + " bytes: too long for a scenario");
        }
        try {
            return new ScenarioSource(name, UnicodeText.decode(bytes));
        } catch (CharConversionException e) {
            throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
        }
    }
}
