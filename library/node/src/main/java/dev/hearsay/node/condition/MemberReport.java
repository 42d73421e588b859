package dev.hearsay.node.condition;

import static dev.hearsay.wire.binary.Width.U8;

import dev.hearsay.api.Condition;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import dev.hearsay.wire.binary.MalformedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** What a member tells the doctor. library/wire/design/wire-format.md has the encoding. One thread at a time. */
final class MemberReport implements Checkup {
    /** Asks a member for its report. The payload is empty. */
    static final RequestType<byte[], byte[]> REQUEST =
            RequestType.of("hearsay.doctor").withTimeout(Duration.ofSeconds(5));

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
        BinaryWriter out = new BinaryWriter().modifiedUtf8(version);
        write(out, settings.entrySet(), each -> List.of(each.getKey(), each.getValue()));
        write(out, problems, MemberReport::texts);
        write(out, tolerant, List::of);
        write(out, notes, MemberReport::texts);
        write(out, notesIfUnanimous, MemberReport::texts);
        return out.toArray();
    }

    private static List<String> texts(Condition condition) {
        return List.of(condition.name(), condition.detail(), condition.remedy());
    }

    /** Leaves out the items that a count of one byte cannot cover. */
    private static <T> void write(BinaryWriter out, Collection<T> items, Function<T, List<String>> texts) {
        out.list(U8, items.stream().limit(U8.max()).map(texts).toList(), item -> {
            item.forEach(text -> out.modifiedUtf8(text.substring(0, Math.min(text.length(), MAX_CHARS))));
        });
    }

    /** Decodes a report and ignores what follows it, or throws {@link MalformedException}. */
    static MemberReport decode(byte[] bytes) {
        BinaryReader in = new BinaryReader("its report", bytes);
        MemberReport report = new MemberReport(in.modifiedUtf8());
        in.map(U8, in::modifiedUtf8, in::modifiedUtf8).forEach(report::setting);
        report.problems.addAll(conditions(in));
        report.tolerant.addAll(in.list(U8, in::modifiedUtf8));
        report.notes.addAll(conditions(in));
        report.notesIfUnanimous.addAll(conditions(in));
        return report;
    }

    private static List<Condition> conditions(BinaryReader in) {
        return in.list(U8, () -> new Condition(in.modifiedUtf8(), in.modifiedUtf8(), in.modifiedUtf8()));
    }
}
