package dev.hearsay.agent.project;

import static dev.hearsay.agent.lean.GoJson.object;
import static dev.hearsay.agent.lean.JsonValues.fields;

import dev.hearsay.agent.project.ProjectFolder.Sibling;
import dev.hearsay.agent.tasks.Claims;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The claims that each process lists on its card in the {@link ProjectFolder}. They serve those who cannot join it, such as a
 * Git hook in a sandbox. A card has the claims of all members that its process reaches, so also those on other machines.
 * The card of a suspended process does not count, as its claims do not.
 */
public final class ListedClaims implements Claims.Exchange {
    private static final Logger LOG = LoggerFactory.getLogger(ListedClaims.class);

    private final ProjectFolder folder;
    private final Predicate<Sibling> reached;
    private List<Claims> published = List.of();
    private List<Claims> unreached = List.of();

    ListedClaims(ProjectFolder folder, Predicate<Sibling> reached) {
        this.folder = folder;
        this.reached = reached;
    }

    /**
     * Reads the claims that the running processes know, without writing or joining. No member of the project may run in this
     * JVM, because the end of the call would release its locks.
     */
    public static List<Claims> read(Path dataDir, Project project, Consumer<String> warnings) throws IOException {
        Map<String, Claims> byMember = new TreeMap<>();
        try (ProjectFolder folder = ProjectFolder.forReading(ProjectMember.folder(dataDir, project))) {
            List<Sibling> running = folder.others();
            List<String> names = running.stream().map(Sibling::name).toList();
            for (Sibling sibling : running) {
                if (sibling.isSuspended()) {
                    warnings.accept(Meeting.warning(sibling));
                    continue;
                }
                parse(folder.claimsOf(sibling)).stream()
                        .filter(claims -> claims.member().equals(sibling.name()) || !names.contains(claims.member()))
                        .forEach(claims -> byMember.put(claims.member(), claims));
            }
        } catch (NoSuchFileException neverStarted) {
            return List.of();
        }
        return List.copyOf(byMember.values());
    }

    @Override
    public void publish(List<Claims> known) {
        if (known.equals(published)) {
            return;
        }
        try {
            folder.listClaims(known.stream()
                    .map(claims -> object(
                            "member",
                            claims.member(),
                            "tasks",
                            claims.tasks(),
                            "paths",
                            claims.paths(),
                            "worktrees",
                            claims.worktrees()))
                    .toList());
            published = known;
        } catch (IOException e) {
            LOG.warn("Cannot list the claims in the project's folder, so a Git hook may miss some", e);
        }
    }

    /** If the folder cannot be read, the last answer stands. */
    @Override
    public List<Claims> unreached() {
        try {
            List<Claims> all = new ArrayList<>();
            for (Sibling sibling : folder.others()) {
                if (!reached.test(sibling) && !sibling.isSuspended()) {
                    parse(folder.claimsOf(sibling)).stream()
                            .filter(claims -> claims.member().equals(sibling.name()))
                            .forEach(all::add);
                }
            }
            unreached = all;
        } catch (ClosedChannelException e) {
            LOG.debug("This process has left the project's folder", e);
        } catch (IOException e) {
            LOG.warn("Cannot read the claims in the project's folder", e);
        }
        return unreached;
    }

    private static List<Claims> parse(@Nullable Object listed) {
        return list(listed).stream()
                .map(entry -> fields(entry))
                .map(entry -> new Claims(
                        String.valueOf(entry.get("member")),
                        texts(entry.get("tasks")),
                        texts(entry.get("paths")),
                        texts(entry.get("worktrees"))))
                .toList();
    }

    private static List<String> texts(@Nullable Object json) {
        return list(json).stream().map(String::valueOf).toList();
    }

    private static List<?> list(@Nullable Object json) {
        return json instanceof List<?> list ? list : List.of();
    }
}
