package dev.hearsay.node.condition;

import dev.hearsay.api.Condition;
import dev.hearsay.api.message.RequestType;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What a member tells {@code hearsay doctor}. docs/wire.md has the encoding.
 *
 * @param settings those that must agree among members, under the agent's keys. One that does not apply is absent
 */
public record MemberReport(String version, Map<String, String> settings, List<Condition> conditions) {
    /** Asks a member for its report. The payload is empty. */
    public static final RequestType<byte[], byte[]> REQUEST =
            RequestType.of("hearsay.doctor").withTimeout(Duration.ofSeconds(5));

    byte[] encode() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        out.writeUTF(version);
        out.writeByte(settings.size());
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            out.writeUTF(setting.getKey());
            out.writeUTF(setting.getValue());
        }
        out.writeByte(conditions.size());
        for (Condition condition : conditions) {
            out.writeUTF(condition.name());
            out.writeUTF(condition.detail());
            out.writeUTF(condition.remedy());
        }
        return bytes.toByteArray();
    }

    /** Decodes a report and ignores what follows it, or throws {@link IllegalArgumentException}. */
    public static MemberReport decode(byte[] bytes) {
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
        try {
            String version = in.readUTF();
            Map<String, String> settings = new TreeMap<>();
            for (int left = in.readUnsignedByte(); left > 0; left--) {
                settings.put(in.readUTF(), in.readUTF());
            }
            List<Condition> conditions = new ArrayList<>();
            for (int left = in.readUnsignedByte(); left > 0; left--) {
                conditions.add(new Condition(in.readUTF(), in.readUTF(), in.readUTF()));
            }
            return new MemberReport(version, settings, conditions);
        } catch (IOException e) {
            throw new IllegalArgumentException("its report is malformed", e);
        }
    }
}
