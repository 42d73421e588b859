package dev.hearsay.node.condition;

import dev.hearsay.api.Condition;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.feature.Checkup;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** What a member tells the doctor. docs/internals/wire.md has the encoding. One thread at a time. */
final class MemberReport implements Checkup {
    /** Asks a member for its report. The payload is empty. */
    static final RequestType<byte[], byte[]> REQUEST =
            RequestType.of("hearsay.doctor").withTimeout(Duration.ofSeconds(5));

    /** Each list has a count of one byte. Further items are left out. */
    private static final int MAX_ITEMS = 255;

    /** A longer text is cut, so that its length fits two bytes. */
    private static final int MAX_CHARS = 20_000;

    final String version;
    final Map<String, String> settings = new TreeMap<>();
    final List<Condition> problems = new ArrayList<>();
    final List<String> tolerant = new ArrayList<>();
    final List<Condition> notes = new ArrayList<>();
    final List<Condition> notesIfUnanimous = new ArrayList<>();

    MemberReport(String version) {
        this.version = version;
    }

    @Override
    public void setting(String key, String value) {
        if (!value.isEmpty()) {
            settings.put(key, value);
        }
    }

    @Override
    public void tolerantSetting(String key, String value) {
        setting(key, value);
        tolerant.add(key);
    }

    @Override
    public void problem(String name, String detail, String remedy) {
        problems.add(new Condition(name, detail, remedy));
    }

    @Override
    public void note(String name, String detail, String remedy) {
        notes.add(new Condition(name, detail, remedy));
    }

    @Override
    public void noteIfUnanimous(String name, String detail, String remedy) {
        notesIfUnanimous.add(new Condition(name, detail, remedy));
    }

    byte[] encode() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeUTF(version);
            write(out, settings.entrySet(), each -> List.of(each.getKey(), each.getValue()));
            write(out, problems, MemberReport::texts);
            write(out, tolerant, List::of);
            write(out, notes, MemberReport::texts);
            write(out, notesIfUnanimous, MemberReport::texts);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private static List<String> texts(Condition condition) {
        return List.of(condition.name(), condition.detail(), condition.remedy());
    }

    private static <T> void write(DataOutputStream out, Collection<T> items, Function<T, List<String>> texts)
            throws IOException {
        out.writeByte(Math.min(items.size(), MAX_ITEMS));
        for (String text :
                items.stream().limit(MAX_ITEMS).map(texts).flatMap(List::stream).toList()) {
            out.writeUTF(text.substring(0, Math.min(text.length(), MAX_CHARS)));
        }
    }

    /** Decodes a report and ignores what follows it, or throws {@link IllegalArgumentException}. */
    static MemberReport decode(byte[] bytes) {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        try {
            MemberReport report = new MemberReport(in.readUTF());
            for (int left = in.readUnsignedByte(); left > 0; left--) {
                report.setting(in.readUTF(), in.readUTF());
            }
            read(in, report.problems);
            // The report of release 0.4 ends here.
            if (in.available() > 0) {
                for (int left = in.readUnsignedByte(); left > 0; left--) {
                    report.tolerant.add(in.readUTF());
                }
                read(in, report.notes);
                read(in, report.notesIfUnanimous);
            }
            return report;
        } catch (IOException e) {
            throw new IllegalArgumentException("its report is malformed", e);
        }
    }

    private static void read(DataInputStream in, List<Condition> into) throws IOException {
        for (int left = in.readUnsignedByte(); left > 0; left--) {
            into.add(new Condition(in.readUTF(), in.readUTF(), in.readUTF()));
        }
    }
}
