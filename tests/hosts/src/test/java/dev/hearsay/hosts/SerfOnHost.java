package dev.hearsay.hosts;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A real Serf agent on a host. Where there is no {@code serf}, the test says so and is skipped. */
final class SerfOnHost {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Host host;
    private final ProcessOnHost process;

    SerfOnHost(Host host) throws IOException, InterruptedException {
        this.host = host;
        try {
            host.run("serf", "version");
        } catch (IOException e) {
            System.err.println("SKIPPED: a test beside a real Serf agent, because there is no 'serf' in the path");
            Assumptions.abort("no serf: " + e.getMessage());
        }
        this.process = host.start(
                List.of("serf", "agent", "-node=" + host.name(), "-log-level=debug", "-encrypt=" + Network.KEY));
        process.awaitLog("Log data will now stream in");
    }

    /** Waits until it lists the member at that address and in that state. */
    void awaitMember(String name, String address, String status) {
        try {
            Await.until("serf sees " + name + " " + status + " at " + address, Network.BOUND, () -> {
                for (JsonNode member : JSON.readTree(host.run("serf", "members", "-format=json"))
                        .path("members")) {
                    if (member.path("name").asString().equals(name)) {
                        return member.path("status").asString().equals(status)
                                && member.path("addr").asString().startsWith(address + ":");
                    }
                }
                return false;
            });
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + ", but says:\n" + log(), e);
        }
    }

    /** All that it has printed. */
    String log() {
        try {
            return process.log();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
