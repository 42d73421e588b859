package dev.hearsay.agent.cli.command;

import static dev.hearsay.agent.lean.GoJson.object;

import dev.hearsay.agent.cli.args.UsageException;
import dev.hearsay.agent.cli.args.Verb;
import dev.hearsay.agent.cli.output.Columns;
import dev.hearsay.agent.cli.output.ListPrinter;
import dev.hearsay.agent.cli.output.ValueText;
import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.agent.rpc.StateClient;
import dev.hearsay.api.StateType;
import dev.hearsay.core.state.StateConfig;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** A command that takes or shows values: as text, as Base64, or from a file. */
public abstract class ValueCommand extends SharedCommand {
    private static final String STANDARD_INPUT = "-";

    @Option(names = "-base64", order = 11, description = "Reads and prints values as Base64.")
    protected boolean base64Flag;

    @Option(
            names = "-file",
            order = 12,
            paramLabel = "FILE",
            description =
                    "Takes the value from this file, byte for byte, not from the command line. -: standard input.")
    private String fileFlag = "";

    protected ValueCommand(String name, List<Verb> verbs, PrintStream out, PrintStream err) {
        super(name, verbs, out, err);
    }

    @Override
    protected boolean valueByFlag() {
        return !fileFlag.isEmpty();
    }

    /** Returns the most bytes that are read from a file. */
    protected int maxValueBytes() {
        return StateConfig.MOST_VALUE_BYTES;
    }

    /** Refuses -raw beside flags that encode the output. */
    protected final void checkRaw(boolean raw) throws UsageException {
        if (raw && (json || base64Flag)) {
            throw new UsageException("-raw excludes -format=json and -base64");
        }
    }

    /** Refuses -file with verbs that take no value. */
    protected final void fileOnly(String... verbs) throws UsageException {
        only("-file", !fileFlag.isEmpty(), verbs);
    }

    /** Returns the value from the argument at that index, or from the file. */
    protected final byte[] value(int at) throws UsageException {
        if (fileFlag.isEmpty()) {
            return base64Flag ? decoded(arg(at)) : arg(at).getBytes(StandardCharsets.UTF_8);
        }
        if (base64Flag) {
            throw new UsageException("-file and -base64 exclude each other: a file is taken as it is");
        }
        return readFile(fileFlag, maxValueBytes());
    }

    /** Reads what {@code -file} names. */
    public static byte[] readFile(String file, int maxBytes) throws UsageException {
        try (InputStream in = file.equals(STANDARD_INPUT) ? System.in : Files.newInputStream(Path.of(file))) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                throw UsageException.invalid("-file", file, "has more than " + maxBytes + " bytes");
            }
            return bytes;
        } catch (NoSuchFileException e) {
            throw UsageException.invalid("-file", file, "there is no such file");
        } catch (IOException | InvalidPathException e) {
            throw UsageException.invalid("-file", file, "it cannot be read: " + e.getMessage());
        }
    }

    private static byte[] decoded(String text) throws UsageException {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException("invalid value '" + text + "' with -base64: must be Base64");
        }
    }

    /**
     * Prints a value alone, so that a script can use it as it is. One that is not text is printed in Base64, with a
     * note for people.
     */
    protected final void showValue(byte[] value) throws IOException {
        if (base64Flag) {
            out.println(ValueText.base64(value));
        } else if (ValueText.text(value) == null) {
            out.println(ValueText.base64(value));
            err.println("Note: the value is not UTF-8, and is shown in Base64");
        } else {
            out.write(value);
            out.println();
        }
    }

    /** Formats a value for a line with others. */
    protected final String cell(byte[] value) {
        return ValueText.cell(value, base64Flag);
    }

    /** Returns a value as JSON. */
    protected final Map<String, Object> value(byte[] value) {
        Map<String, Object> entry = new LinkedHashMap<>();
        ValueText.put(entry, "value", value, base64Flag);
        return entry;
    }

    /** Returns a key and its value as JSON. */
    final Map<String, Object> entry(byte[] key, byte[] value) {
        Map<String, Object> entry = new LinkedHashMap<>();
        ValueText.put(entry, "key", key, false);
        ValueText.put(entry, "value", value, base64Flag);
        return entry;
    }

    /** Prints a key's value alone, or both as JSON. */
    protected final int showEntry(String key, byte[] value) throws IOException {
        if (json) {
            out.println(GoJson.show(entry(key.getBytes(StandardCharsets.UTF_8), value)));
        } else {
            showValue(value);
        }
        return 0;
    }

    /**
     * Prints all keys of a map, or all facts of a member, with their values.
     *
     * @param nameField the field of the JSON that has the collection's name
     * @param listField the field that has its entries
     */
    protected final int showEntries(StateClient state, StateType type, String name, String nameField, String listField)
            throws IOException, RpcException {
        ListPrinter list = new ListPrinter(out, json, object(nameField, name, listField, List.of()));
        state.list(type, name, item -> {
            if (json) {
                list.element(entry(item.bytes("Key"), item.bytes("Value")));
            } else {
                list.row(ValueText.cell(item.bytes("Key"), false), cell(item.bytes("Value")));
            }
        });
        list.finish();
        return 0;
    }

    /** Prints the rows as a table, or the object as JSON. */
    protected final void show(List<List<String>> rows, Map<String, Object> object) {
        if (json) {
            out.println(GoJson.show(object));
        } else if (!rows.isEmpty()) {
            out.println(Columns.align(rows));
        }
    }
}
