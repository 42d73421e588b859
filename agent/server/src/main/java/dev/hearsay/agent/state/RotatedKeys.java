package dev.hearsay.agent.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.agent.lean.GoJson;
import dev.hearsay.api.KeyringStore;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.KeyFingerprint;
import dev.hearsay.wire.Keyring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Keeps the keys of an agent whose configuration names a single key, across rotations.
 *
 * <p>The file also has the fingerprints of the keys that have been primary. If the configured key is among them, the
 * configuration is merely out of date, and the file wins. Any other key was put there on purpose, and is used.
 */
public final class RotatedKeys implements KeyringStore {
    private static final int VERSION = 1;

    /** Bounds the file. The configured key is never among those that are dropped. */
    private static final int MAX_USED = 1000;

    private final Path file;
    private final GossipKey configured;
    private final Set<String> used = new LinkedHashSet<>();

    /** The file need not exist. The first change of keys creates it. */
    public RotatedKeys(Path file, GossipKey configured) {
        this.file = file;
        this.configured = configured;
    }

    /**
     * Returns the keys to start with.
     *
     * @throws IOException if the file is there but cannot be used; one line, which repeats no key
     */
    public Keyring load() throws IOException {
        if (Files.notExists(file)) {
            return Keyring.of(configured);
        }
        Keyring saved = SmallJsonFile.read(file, this::parse);
        if (used.contains(KeyFingerprint.of(configured))) {
            return saved;
        }
        return saved.keys().contains(configured) ? saved.use(configured) : Keyring.of(configured);
    }

    private Keyring parse(JsonParser parser) throws IOException {
        Keyring keys = null;
        parser.nextToken();
        for (String field = parser.nextName(); field != null; field = parser.nextName()) {
            if (field.equals("keys")) {
                keys = KeyringFile.keyring(parser);
            } else if (field.equals("used") && parser.nextToken() == JsonToken.START_ARRAY) {
                while (parser.nextToken() == JsonToken.VALUE_STRING) {
                    used.add(parser.getString());
                }
            } else if (!field.equals("version") || parser.nextIntValue(0) != VERSION) {
                throw new IOException("it is another program's file, or a newer release's");
            }
        }
        if (keys == null) {
            throw new IOException("it has no keys");
        }
        return keys;
    }

    @Override
    public void save(Keyring keyring) throws IOException {
        if (used.size() >= MAX_USED) {
            used.remove(used.iterator().next());
        }
        used.add(KeyFingerprint.of(configured));
        used.add(KeyFingerprint.of(keyring.primary()));
        List<String> keys = keyring.keys().stream().map(GossipKey::toBase64).toList();
        AtomicFile.saveOrOverwrite(
                file,
                (GoJson.show(GoJson.object("version", VERSION, "keys", keys, "used", used)) + "\n").getBytes(UTF_8));
    }
}
