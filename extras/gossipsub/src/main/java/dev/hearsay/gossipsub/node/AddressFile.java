package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerException;
import dev.hearsay.node.file.AtomicFile;
import dev.hearsay.node.file.FileErrors;
import dev.hearsay.node.text.UnicodeText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The saved address book: the line {@value #HEADER}, then one address with a peer id on each line. Empty lines and
 * those that start with {@code #} are skipped. All calls block. Thread-safe.
 */
final class AddressFile {
    private static final Logger LOG = LoggerFactory.getLogger(AddressFile.class);
    private static final String FORMAT = "hearsay-peers";
    private static final String HEADER = FORMAT + " 1";
    private static final int MAX_BYTES = 1 << 20;

    private final Path file;
    private long savedRevision;

    AddressFile(Path file) {
        this.file = file;
    }

    /** Reads the addresses. A missing file is created, so that a wrong path fails at the start. */
    List<Multiaddr> load() {
        try {
            if (Files.notExists(file)) {
                write(List.of());
            }
            try (InputStream in = Files.newInputStream(file)) {
                byte[] bytes = in.readNBytes(MAX_BYTES + 1);
                if (bytes.length > MAX_BYTES) {
                    throw new IOException("it has more than 1 MiB");
                }
                return parse(UnicodeText.decode(bytes).lines().toList());
            }
        } catch (IOException e) {
            throw new PeerException("cannot use the address book " + file + ": " + cause(e), e, false, false);
        }
    }

    /** Replaces the file, unless a later revision has been saved. Logs a failure. */
    synchronized void save(long revision, List<Multiaddr> addresses) {
        if (revision > savedRevision) {
            savedRevision = revision;
            try {
                write(addresses);
            } catch (IOException e) {
                LOG.warn("Cannot save the address book {}: {}", file, cause(e));
            }
        }
    }

    private List<Multiaddr> parse(List<String> lines) {
        List<Multiaddr> addresses = new ArrayList<>();
        boolean begun = false;
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            try {
                if (begun) {
                    addresses.add(address(line));
                } else {
                    checkHeader(line.replaceAll("\\s+", " "));
                    begun = true;
                }
            } catch (IllegalArgumentException e) {
                throw new PeerException(
                        "address book " + file + ", line " + (i + 1) + ": " + e.getMessage(), e, false, false);
            }
        }
        return addresses;
    }

    private static void checkHeader(String line) {
        if (!line.equalsIgnoreCase(HEADER)) {
            throw new IllegalArgumentException(
                    line.matches("(?i)" + FORMAT + " \\d{1,9}")
                            ? "this release reads '" + HEADER + "', not '" + line + "'; upgrade, or name another file"
                            : "an address book starts with '" + HEADER + "'; add that line, or name another file");
        }
    }

    private static Multiaddr address(String line) {
        Multiaddr address = Multiaddr.parse(line);
        if (address.peerId().isEmpty() || address.isName()) {
            throw new IllegalArgumentException("write an IP address with a peer id, as /ip4/192.0.2.7/tcp/4001/p2p/ID");
        }
        return address;
    }

    private void write(List<Multiaddr> addresses) throws IOException {
        StringBuilder text = new StringBuilder(HEADER).append('\n');
        addresses.forEach(address -> text.append(address).append('\n'));
        AtomicFile.saveOrOverwrite(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String cause(IOException e) {
        return FileErrors.reason(e, "its folder does not exist");
    }
}
