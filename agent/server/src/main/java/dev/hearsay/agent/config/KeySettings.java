package dev.hearsay.agent.config;

import dev.hearsay.agent.state.KeyringFile;
import dev.hearsay.net.Confinement;
import dev.hearsay.wire.Keyring;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the keyring file, and stops the start if a key is present that the agent would not use. */
record KeySettings(SettingsBuilder builder, AgentSettings settings) {
    /** The file in the data folder that keeps rotated keys. */
    static final String SAVED = "hearsay.keys";

    private static final String CONSUL_KEYRING = "serf/local.keyring";

    void check(Mistakes mistakes) {
        mistakes.check(
                () -> {
                    refuseOverriddenKey();
                    readKeyring();
                    refuseUnusedSavedKeys();
                    refuseUnusedConsulKeys();
                },
                Setting.ENCRYPT,
                Setting.KEYRING_FILE,
                Setting.ROTATED_KEYS_FILE,
                Setting.DATA_DIR);
    }

    /** As in Serf, a later file or a flag may replace a file's key. But {@code none} replaces no key, and nothing replaces the variable's. */
    private void refuseOverriddenKey() throws ConfigException {
        RawValue last = builder.last(Setting.ENCRYPT);
        if (last == null) {
            return;
        }
        Object used = Setting.ENCRYPT.row().read(last);
        for (RawValue given : builder.written(Setting.ENCRYPT)) {
            // A flag may be repeated, and only its last value is read.
            boolean hasKey = !given.texts().stream().allMatch(Confinement::isNoKey);
            boolean dropped = !(used instanceof Keyring)
                    || (given.byVariable() && !used.equals(Setting.ENCRYPT.row().read(given)));
            if (hasKey && dropped) {
                String other = used instanceof Keyring ? " has another key than " : " is 'none', but a key is set by ";
                throw new ConfigException(last.origin() + other + given.origin() + ": remove one of the two");
            }
        }
    }

    private void readKeyring() throws ConfigException {
        if (settings.has(Setting.KEYRING_FILE)) {
            if (settings.has(Setting.ENCRYPT)) {
                throw new ConfigException("Encryption key not allowed while using a keyring: "
                        + builder.origin(Setting.ENCRYPT) + " and " + builder.origin(Setting.KEYRING_FILE)
                        + " exclude each other; put the key into the file");
            }
            builder.put(Setting.ENCRYPT, builder.read(Setting.KEYRING_FILE, file -> new KeyringFile(file).read()));
        }
    }

    private void refuseUnusedSavedKeys() throws ConfigException {
        boolean named = settings.has(Setting.ROTATED_KEYS_FILE);
        if (settings.has(Setting.ENCRYPT) || !(named || settings.has(Setting.DATA_DIR))) {
            return;
        }
        Path file = named
                ? settings.file(Setting.ROTATED_KEYS_FILE)
                : settings.file(Setting.DATA_DIR).resolve(SAVED);
        if (Files.exists(file)) {
            throw new ConfigException(
                    file + " has saved keys, but no key is configured: set encrypt_key to the cluster's key."
                            + " If the cluster no longer has one, delete that file");
        }
    }

    /**
     * Consul ignores its configured key once it has a keyring, so that key may have been revoked long ago. After this agent's
     * first start, it is Consul's keyring that goes stale.
     */
    private void refuseUnusedConsulKeys() throws ConfigException {
        if (!settings.has(Setting.DATA_DIR)) {
            return;
        }
        Path folder = settings.file(Setting.DATA_DIR);
        Path file = folder.resolve(CONSUL_KEYRING);
        if (!Files.exists(file)) {
            return;
        }
        try (DirectoryStream<Path> own = Files.newDirectoryStream(folder, "hearsay.*")) {
            if (!own.iterator().hasNext()
                    && !new KeyringFile(file).read().equals(settings.wire().keyring())) {
                throw new ConfigException(
                        file + " has Consul's current keys, and this agent is not configured with them:"
                                + " name that file as keyring_file, in place of encrypt. To do without those keys, move it away");
            }
        } catch (IOException e) {
            throw new ConfigException("cannot read Consul's keys in " + file + ": " + e.getMessage()
                    + ". Repair that, or move the file away and configure the cluster's key");
        }
    }
}
