package dev.hearsay.bench.scale;

import dev.hearsay.agent.rpc.RpcClient;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.bench.LoopbackAgent;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serf's agents, a process each. Their logs tell what they see, because their event streams delay member events. */
final class SerfAgents extends ProcessTestbed {
    private static final Pattern SIGHTING = Pattern.compile("(EventMemberJoin|EventMemberFailed|user-event): (\\S+)");

    private final int size;
    private final Sightings sightings;

    /** The agents below this number have listed all others. */
    private int complete;

    SerfAgents(int size) {
        this.size = size;
        this.sightings = new Sightings(size, System::nanoTime);
    }

    @Override
    public void start(int member) throws Exception {
        RpcClient agent = startAgent(member);
        if (Role.of(member, size) == Role.VICTIM) {
            agent.close();
        } else {
            watch(member, agent);
        }
    }

    @Override
    public int holders(String write) {
        throw new UnsupportedOperationException("Serf has no shared state");
    }

    @Override
    public void shutDown(int member) {
        throw new UnsupportedOperationException("Serf's agents take no part in the rolling update");
    }

    /** Returns a connection to the new agent, once it has joined. */
    private RpcClient startAgent(int number) throws Exception {
        String address = Testbed.address(number);
        run(LoopbackAgent.command(true, Testbed.name(number), address, ""), ProcessBuilder.Redirect.DISCARD);
        RpcClient agent = LoopbackAgent.patiently(() -> LoopbackAgent.connect(address));
        agent.join(List.of(Testbed.seeds(Testbed::address)), false);
        return agent;
    }

    private void watch(int member, RpcClient agent) throws IOException, RpcException {
        agent.monitor("info");
        Thread reader = new Thread(() -> read(member, agent), "reading");
        reader.setDaemon(true);
        reader.start();
    }

    private void read(int member, RpcClient agent) {
        try (agent) {
            while (true) {
                Matcher line = SIGHTING.matcher(agent.next().text("Log"));
                if (line.find()) {
                    String subject = line.group(2);
                    switch (line.group(1)) {
                        case "EventMemberJoin" -> sightings.onMemberEvent(member, MemberEvent.Kind.JOINED, subject);
                        case "EventMemberFailed" -> sightings.onMemberEvent(member, MemberEvent.Kind.FAILED, subject);
                        default -> sightings.add(member, subject);
                    }
                }
            }
        } catch (IOException | RpcException e) {
            // The agent is gone: the measurement is over.
        }
    }

    @Override
    public boolean isComplete() throws IOException, RpcException {
        for (; complete < size; complete++) {
            try (RpcClient agent = LoopbackAgent.connect(Testbed.address(complete))) {
                if (agent.members("", "alive", Map.of()).size() < size) {
                    return false;
                }
            }
        }
        return true;
    }

    @Override
    public boolean isHearsay() {
        return false;
    }

    @Override
    public long send(News news, int member, String name) throws IOException, RpcException {
        try (RpcClient agent = LoopbackAgent.connect(Testbed.address(member))) {
            long now = System.nanoTime();
            agent.event(name, Sightings.PAYLOAD.getBytes(StandardCharsets.UTF_8), false);
            return now;
        }
    }

    @Override
    public Sightings.Tally seen(String what) {
        return sightings.tally(what);
    }
}
