package dev.hearsay.agent.demo;

import dev.hearsay.agent.rpc.RpcException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Keeps the cluster busy after the story, so that the dashboard has gossip to show whenever somebody looks. */
final class DemoActivity {
    private static final int BEAT_SECONDS = 2;

    /** The beats from one freeze to the next. */
    private static final int BEATS = 12;

    /** The beat at which the agent that has left comes back. */
    private static final int RETURN = 4;

    /** The first is long enough for a verdict, and the second so short that the member refutes the suspicion. */
    private static final List<Integer> FREEZE_SECONDS = List.of(12, 3);

    private final List<DemoAgent> agents;
    private final DemoAgent leaver;
    private boolean registered;

    /** The last version that was deployed. A gap in the dashboard's list would look like a lost event. */
    private int version = 2;

    DemoActivity(List<DemoAgent> agents) {
        this.agents = agents;
        this.leaver = agents.get(agents.size() - 1);
    }

    String description() {
        return "The agents keep counting " + DemoApplication.COUNTER + " and sending events. " + leaver.name()
                + " comes back, and freezes now and then.";
    }

    /** Returns when the latch is open. */
    void runUntil(CountDownLatch end) throws InterruptedException {
        for (int beat = 1; !end.await(BEAT_SECONDS, TimeUnit.SECONDS); beat++) {
            try {
                act(beat);
            } catch (IOException | RpcException e) {
                // The user may kill any agent. The others go on.
            }
        }
    }

    private void act(int beat) throws IOException, RpcException {
        DemoAgent actor = agents.get(beat % (agents.size() - 1));
        if (beat == RETURN) {
            leaver.start(agents.get(0).bind().toString());
        } else if (beat % BEATS == 0) {
            leaver.freeze(FREEZE_SECONDS.get((beat / BEATS - 1) % FREEZE_SECONDS.size()));
        } else if (beat % 3 == 0) {
            actor.fire("deploy", "v" + ++version);
        } else {
            DemoApplication.count(actor);
        }
        if (beat > RETURN && !registered) {
            // This fails until the agent has started.
            DemoApplication.register(leaver);
            registered = true;
        }
    }
}
