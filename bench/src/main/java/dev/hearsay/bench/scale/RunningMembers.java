package dev.hearsay.bench.scale;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.SeedSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Stands in for a headless Service of Kubernetes, which lists a member from its start until its exit. All processes share
 * a folder, with a file named after each member's address.
 */
final class RunningMembers implements SeedSource {
    private static final Path FOLDER = Path.of("target", "real-scale-members");

    /** As many as a member takes of one name in DNS. */
    private static final int MAX_SEEDS = 32;

    private final Random random;

    /** Makes the source of that member, which answers in an order of its own. */
    RunningMembers(int member) {
        this.random = new Random(member);
    }

    static void clear() throws IOException {
        Files.createDirectories(FOLDER);
        for (String address : addresses()) {
            Files.delete(FOLDER.resolve(address));
        }
    }

    /** Lists that member until it has closed. */
    static void add(Cluster member) throws IOException {
        var address = member.self().address();
        Path file = Files.createFile(FOLDER.resolve(address.getHostString() + ":" + address.getPort()));
        var _ = member.closed().thenRun(() -> remove(file));
    }

    private static void remove(Path file) {
        try {
            Files.delete(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> addresses() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Override
    public List<String> seeds(ClusterMember self) throws IOException {
        List<String> all = new ArrayList<>(addresses());
        Collections.shuffle(all, random);
        return all.subList(0, Math.min(all.size(), MAX_SEEDS));
    }
}
