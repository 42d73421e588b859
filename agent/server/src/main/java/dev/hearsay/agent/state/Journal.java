package dev.hearsay.agent.state;

import dev.hearsay.agent.lean.JsonValues;
import dev.hearsay.node.file.FileLocks;
import java.io.ByteArrayOutputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * JSON values by key in a file that only this user may read. The first line names format and version. Each further line is one change,
 * {@code {"key":...,"value":...}}, and a null value deletes. A line counts once its line feed is written, so a crash loses no earlier one.
 * The file is replaced when more than half of it is outdated. Not thread-safe.
 */
public final class Journal implements AutoCloseable {
    /** Spares a small file frequent rewrites. */
    private static final int SLACK_BYTES = 64 * 1024;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Logger LOG = LoggerFactory.getLogger(Journal.class);

    private final Path file;
    private final String format;
    private final int version;
    private final Map<String, byte[]> lines = new LinkedHashMap<>();
    private final ByteArrayOutputStream unwritten = new ByteArrayOutputStream();
    private long liveBytes;

    /** The size of the file as this object left it; -1 if its end may be torn. */
    private long fileBytes = -1;

    private boolean dirty;
    private @Nullable FileChannel lock;

    /** A journal whose file need not exist. It is created with the first change. */
    public Journal(Path file, String format, int version) {
        this.file = file;
        this.format = format;
        this.version = version;
    }

    /**
     * Reads the file. Damaged lines are logged and skipped, and a copy of such a file is kept.
     *
     * @param reader gets each key and value, and throws {@link IllegalArgumentException} for a damaged one
     * @throws IOException if the file has another format or a newer version, or if another process uses it
     */
    public void load(BiConsumer<String, JsonNode> reader) throws IOException {
        claim();
        List<String> text = List.of(new String(Files.readAllBytes(file), StandardCharsets.UTF_8).split("\n", -1));
        if (text.stream().allMatch(String::isBlank)) {
            return;
        }
        List<String> damage = new ArrayList<>();
        if (text.size() == 1 && text.get(0).chars().allMatch(each -> each == 0)) {
            damage.add("line 1, which has only zeros, as after a power cut");
        } else {
            checkHeader(parse(text.get(0)));
        }
        // What follows the last line feed was never acknowledged.
        for (int i = 1; i < text.size() - 1; i++) {
            JsonNode line = parse(text.get(i));
            if (line.path("key").isString() && line.has("value")) {
                remember(line.get("key").asString(), line.get("value").isNull() ? null : bytes(text.get(i)));
            } else if (!text.get(i).isBlank()) {
                damage.add("line " + (i + 1));
            }
        }
        for (String key : List.copyOf(lines.keySet())) {
            try {
                reader.accept(
                        key,
                        parse(new String(lines.get(key), StandardCharsets.UTF_8))
                                .get("value"));
            } catch (IllegalArgumentException e) {
                damage.add(key + ", " + e.getMessage());
                remember(key, null);
            }
        }
        if (!damage.isEmpty()) {
            Path copy = Files.copy(file, sibling(".damaged"), StandardCopyOption.REPLACE_EXISTING);
            LOG.error(
                    "{}: skipped damaged entries: {}. The first is {}. A copy of the file is {}",
                    file,
                    damage.size(),
                    damage.get(0),
                    copy);
        }
    }

    /** Uses no mapper, which would add a third of a second to each start of the agent. */
    private static JsonNode parse(String line) {
        try {
            return tree(JsonValues.read(line.getBytes(StandardCharsets.UTF_8)));
        } catch (IllegalArgumentException e) {
            return MissingNode.getInstance();
        }
    }

    private static JsonNode tree(Object value) {
        return switch (value) {
            case Map<?, ?> fields -> {
                ObjectNode object = NODES.objectNode();
                fields.forEach((name, field) -> object.set(name.toString(), tree(field)));
                yield object;
            }
            case List<?> items ->
                NODES.arrayNode().addAll(items.stream().map(Journal::tree).toList());
            case String text -> NODES.stringNode(text);
            case Number number -> NODES.numberNode(new BigDecimal(number.toString()));
            case Boolean flag -> NODES.booleanNode(flag);
            default -> NODES.nullNode();
        };
    }

    private void checkHeader(JsonNode header) throws IOException {
        if (!header.path("format").asString("").equals(format)) {
            throw new IOException("it is not a " + format + " file. Move it away, or name another");
        }
        if (header.path("version").asDouble(0) > version) {
            throw new IOException(
                    "it has version " + header.get("version") + ", from a newer release. Upgrade, or move it away");
        }
    }

    /** Sets a value, or deletes it if it is null. {@link #flush} writes it. */
    public void put(String key, @Nullable JsonNode value) {
        byte[] line = bytes(NODES.objectNode().put("key", key).set("value", value));
        byte[] live = value == null ? null : line;
        if (!Arrays.equals(live, lines.get(key))) {
            remember(key, live);
            unwritten.writeBytes(line);
            dirty = true;
        }
    }

    private void remember(String key, byte @Nullable [] line) {
        byte[] former = line == null ? lines.remove(key) : lines.put(key, line);
        liveBytes += (line == null ? 0 : line.length) - (former == null ? 0 : former.length);
    }

    /**
     * Writes the changes, which then survive the process. After a failure the next call writes them.
     *
     * @param sync whether they must also survive a power cut
     */
    public void flush(boolean sync) throws IOException {
        if (!dirty) {
            return;
        }
        byte[] changes = unwritten.toByteArray();
        unwritten.reset();
        boolean appendable = file.toFile().length() == fileBytes && fileBytes <= 2 * liveBytes + SLACK_BYTES;
        fileBytes = -1;
        if (appendable) {
            append(changes, sync);
        } else {
            rewrite();
        }
        fileBytes = Files.size(file);
        dirty = false;
    }

    private void append(byte[] changes, boolean sync) throws IOException {
        try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
            out.write(changes);
            if (sync) {
                out.getFD().sync();
            }
        }
    }

    private void rewrite() throws IOException {
        claim();
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(bytes(NODES.objectNode().put("format", format).put("version", version)));
        lines.values().forEach(all::writeBytes);
        new ReplacedFile(file).replace(all.toByteArray());
    }

    /** The lock has a file of its own, because the journal's file gets replaced. */
    private void claim() throws IOException {
        if (lock == null) {
            FileChannel channel = FileLocks.openOnce(sibling(".lock"));
            if (channel == null || !tryLock(channel)) {
                if (channel != null) {
                    channel.close();
                }
                throw new IOException("another agent uses it. Give each a file of its own");
            }
            lock = channel;
        }
    }

    private static boolean tryLock(FileChannel channel) {
        try {
            return FileLocks.tryLock(channel, 0, Long.MAX_VALUE) != null;
        } catch (IOException e) {
            return true; // This file system has no locks.
        }
    }

    private Path sibling(String suffix) {
        return file.resolveSibling(file.getFileName() + suffix);
    }

    private static byte[] bytes(Object line) {
        return (line + "\n").getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        if (lock != null) {
            lock.close();
        }
    }
}
