package dev.hearsay.agent.demo;

import dev.hearsay.agent.rpc.RpcException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the cluster busy after the story, so that the dashboard has gossip to show whenever somebody looks.
 *
 * <p>In each round the last agent starts, freezes and crashes. It fails by a crash because a restart is no flap. A member that
 * kept returning from long freezes would be damped, and stay listed as failed.
 */
final class DemoActivity {
    private static final int BEAT_SECONDS = 2;
    private static final int BEATS_IN_ROUND = 24;

    /** The beats of a round. From the crash to the next start there is time for a verdict, and to see it. */
    private static final int START = 4;

    private static final int FREEZE = 12;
    private static final int CRASH = 21;

    /** So short that the member refutes the suspicion. */
    private static final int FREEZE_SECONDS = 3;

    private static final long START_MILLIS = 60_000;

    private final List<DemoAgent> steady;
    private final DemoAgent restless;
    private boolean registered = true;

    /** The last version that was deployed. A gap in the dashboard's list would look like a lost event. */
    private int version = 2;

    DemoActivity(List<DemoAgent> agents) {
        this.steady = agents.subList(0, agents.size() - 1);
        this.restless = agents.get(agents.size() - 1);
    }

    String description() {
        return "The agents keep counting " + DemoApplication.COUNTER + " and sending events. About once a minute, "
                + restless.name() + " comes back, freezes briefly, and crashes.";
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

    private void act(int beat) throws IOException, RpcException, InterruptedException {
        DemoAgent actor = steady.get(beat % steady.size());
        switch (beat % BEATS_IN_ROUND) {
            case START -> comeBack();
            case FREEZE -> restless.freeze(FREEZE_SECONDS);
            case CRASH -> restless.kill();
            default -> {
                if (beat % 3 == 0) {
                    actor.fire("deploy", "v" + (version + 1));
                    version++;
                } else {
                    DemoApplication.count(actor);
                }
            }
        }
        if (!registered) {
            // This fails until the agent is ready.
            DemoApplication.register(restless);
            registered = true;
        }
    }

    private void comeBack() throws IOException, InterruptedException {
        DemoAgent seed = steady.stream().filter(DemoAgent::runs).findFirst().orElse(steady.get(0));
        restless.start(seed.bind().toString());
        restless.listen(START_MILLIS);
        registered = false;
    }
}
