package dev.hearsay.node.lease;

import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.node.presence.SilentMembers;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Keeps the condition {@code no_majority}. It asks the voters only while the member list or a stalled request gives cause.
 * The member list alone is late, and never shows a wrong clock or blocked TCP. On the loop.
 */
final class MajorityWatch {
    private static final long EVERY = Time.SECOND;

    /** A guess at how long the other voters take to start. Until then the condition is not logged. */
    private static final long QUIET = 30 * Time.SECOND;

    private static final String REMEDY =
            SilentMembers.ifStopped("restart the voter") + ". All members need the same list of voters";

    private final NodeLoop loop;
    private final BooleanSupplier doubtful;
    private final Consumer<Consumer<LeaseStatus>> survey;
    private final long started;
    private boolean watching;

    /** Whether a request has stalled since the last survey that found a majority. */
    private boolean stalled;

    MajorityWatch(NodeLoop loop, BooleanSupplier doubtful, Consumer<Consumer<LeaseStatus>> survey) {
        this.loop = loop;
        this.doubtful = doubtful;
        this.survey = survey;
        this.started = loop.nanoTime();
    }

    /** Follows a change of the member list. */
    void check() {
        if (!hasCause()) {
            loop.conditions().clear(ConditionKind.NO_MAJORITY);
        } else if (!watching) {
            watching = true;
            loop.schedule(this::ask, EVERY);
        }
    }

    /** Follows a request that has found no majority. */
    void onStalled() {
        stalled = true;
        if (!watching) {
            ask();
        }
    }

    /** Follows a grant, which proves a majority before the next survey does. */
    void onGranted() {
        stalled = false;
        loop.conditions().clear(ConditionKind.NO_MAJORITY);
    }

    private boolean hasCause() {
        return stalled || doubtful.getAsBoolean();
    }

    private void ask() {
        watching = !loop.stopped() && hasCause();
        if (watching) {
            survey.accept(this::onStatus);
        }
    }

    private void onStatus(LeaseStatus status) {
        long able = status.voters().stream()
                .filter(voter ->
                        voter.state() == LeaseStatus.State.READY || voter.state() == LeaseStatus.State.STARTING)
                .count();
        // Voters that are starting are not missing: a task that is due waits for them.
        boolean ableSoon = able > status.voters().size() / 2;
        stalled &= status.problem().isPresent();
        if (ableSoon || !hasCause()) {
            loop.conditions().clear(ConditionKind.NO_MAJORITY);
        } else if (loop.nanoTime() - started < QUIET) {
            loop.conditions()
                    .raiseQuietly(ConditionKind.NO_MAJORITY, status.problem().orElseThrow(), REMEDY);
        } else {
            loop.conditions().raise(ConditionKind.NO_MAJORITY, status.problem().orElseThrow(), REMEDY);
        }
        loop.schedule(this::ask, EVERY);
    }
}
