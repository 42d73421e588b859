package dev.hearsay.hosts;

import dev.hearsay.net.Await;
import java.io.IOException;
import java.util.concurrent.Callable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** An agent of a host, asked over HTTP from that host, as only it can reach it. */
final class AgentOnHost {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Host host;
    private final ProcessOnHost process;

    AgentOnHost(Host host, ProcessOnHost process) {
        this.host = host;
        this.process = process;
    }

    /** What it answers to a path as {@code /v1/members}, whatever its status. */
    String get(String path) throws IOException, InterruptedException {
        return host.run("curl", "-sS", "--max-time", "10", "http://127.0.0.1:7474" + path);
    }

    /** The same as JSON. */
    JsonNode json(String path) throws IOException, InterruptedException {
        return JSON.readTree(get(path));
    }

    /** The member as this agent sees it; a missing node if it does not know it. */
    JsonNode member(String name) throws IOException, InterruptedException {
        for (JsonNode member : json("/v1/members").path("members")) {
            if (member.path("name").asString().equals(name)) {
                return member;
            }
        }
        return JSON.missingNode();
    }

    /** Waits until it sees the member so: {@code alive}, {@code failed}, {@code left}. */
    void awaitStatus(String name, String status) throws IOException {
        await(
                host.name() + " sees " + name + " " + status,
                () -> member(name).path("status").asString().equals(status));
    }

    /** Waits until the condition holds; otherwise fails with what the agent said. */
    void await(String what, Callable<Boolean> condition) throws IOException {
        try {
            Await.until(what, Network.BOUND, condition);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "; " + host.name() + " said:\n" + process.log(), e);
        }
    }

    /** Waits until it has started and answers. HTTP alone answers before {@code -join} is done. */
    void awaitStart() throws IOException {
        await(
                host.name() + " answers",
                () -> !process.alive()
                        || (process.log().contains("Log data will now stream in")
                                && json("/v1/members").has("members")));
        if (!process.alive()) {
            throw new AssertionError(host.name() + " has ended:\n" + process.log());
        }
    }

    ProcessOnHost process() {
        return process;
    }
}
