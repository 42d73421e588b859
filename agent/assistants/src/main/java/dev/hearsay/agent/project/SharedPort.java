package dev.hearsay.agent.project;

import dev.hearsay.agent.config.Setting;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.nio.channels.FileLock;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The port at which other machines join. All processes of a project get the same flags, so the first has the port, and the
 * others take free ones. When it ends, one of those opens a {@link PortRelay} there. Thread-safe.
 */
final class SharedPort implements AutoCloseable {
    private final ProjectFolder folder;
    private final HostPort wanted;
    private final String name;
    private final Map<Setting, List<String>> flags;
    private int own;
    private @Nullable PortRelay relay;
    private boolean closed;

    /** Whether the project has had the port. One that another project had first is left to that. */
    private boolean ours;

    private boolean unavailable;

    SharedPort(ProjectFolder folder, HostPort wanted, String name, Map<Setting, List<String>> flags) {
        this.folder = folder;
        this.wanted = wanted;
        this.name = name;
        this.flags = flags;
    }

    /** Returns the address for this process's node. Call it during the turn. */
    synchronized HostPort choose() throws IOException {
        ours = siblingHasIt();
        unavailable = !ours && wanted.port() != 0 && !PortRelay.isFree(wanted);
        return ours || unavailable ? new HostPort(wanted.host(), 0) : wanted;
    }

    /** Tells later processes the port that the node has got. Call it during the turn. */
    synchronized void announce(int port) throws IOException {
        own = port;
        folder.announce(name, local(port).toString(), flags);
    }

    private HostPort local(int port) {
        return new HostPort(List.of("0.0.0.0", "::").contains(wanted.host()) ? "127.0.0.1" : wanted.host(), port);
    }

    private boolean siblingHasIt() throws IOException {
        return folder.others().stream().anyMatch(sibling -> sibling.listensAt(wanted.port()));
    }

    /** Takes the port if the process that had it has ended. */
    synchronized void inherit() throws IOException {
        if (closed || wanted.port() == 0 || own == wanted.port() || (relay != null && relay.isOpen())) {
            return;
        }
        if (siblingHasIt()) {
            ours = true;
            unavailable = false;
        } else if (ours) {
            try (FileLock turn = folder.tryTurn()) {
                if (turn != null && !siblingHasIt()) {
                    relay = PortRelay.start(wanted, local(own));
                    unavailable = false;
                    folder.announce(name, local(wanted.port()).toString(), flags);
                }
            } catch (BindException e) {
                unavailable = true;
            }
        }
    }

    synchronized List<String> warnings() {
        return unavailable
                ? List.of(
                        "Other machines cannot join this project at " + wanted
                                + ", which another project or program has taken. Give each project its own port, with -bind=HOST:PORT here and -join=HOST:PORT there.")
                : List.of();
    }

    @Override
    public synchronized void close() throws IOException {
        closed = true;
        if (relay != null) {
            relay.close();
        }
    }
}
