package dev.hearsay.node.feature;

import java.util.HashSet;
import java.util.Set;

/**
 * Keeps the application from reading shared state and services while the member lacks its cluster's data, because the
 * answer "none" could be wrong. Reads throw, watchers wait, and writes that depend on the data fail. Any thread.
 */
public final class ReadGate {
    private final FeatureContext context;
    private final NodeLifecycle lifecycle;
    private volatile boolean alwaysOpen;

    /** On the loop. */
    private final Set<Runnable> postponed = new HashSet<>();

    ReadGate(FeatureContext context, NodeLifecycle lifecycle) {
        this.context = context;
        this.lifecycle = lifecycle;
    }

    public boolean isOpen() {
        return lifecycle.hasArrived() || alwaysOpen;
    }

    void keepOpen() {
        alwaysOpen = true;
        lifecycle.notifySubscribers();
    }

    /**
     * Comes before each read. Blocks if a framework lets this thread wait.
     *
     * @throws NoDataYet if the member lacks the data
     */
    public void check() {
        if (!isOpen()) {
            lifecycle.frameworkOfCaller().ifPresent(framework -> framework.awaitData(this::isPending));
            refuseIfClosed();
        }
    }

    private boolean isPending() {
        return !isOpen() && lifecycle.isSearching();
    }

    private void refuseIfClosed() {
        // Read first, because the end of the search clears it.
        String reason = lifecycle.reason();
        boolean searches = lifecycle.isSearching();
        if (isOpen()) {
            return;
        }
        throw searches ? NoDataYet.searching(context.name(), reason) : NoDataYet.stopped(context.name());
    }

    /** Returns whether a watcher has to wait. If so, the action runs on the loop when the gate opens, once for all such calls. */
    public boolean postpones(Runnable action) {
        if (isOpen()) {
            return false;
        }
        context.loop().command(() -> {
            if (postponed.add(action)) {
                lifecycle.when(this::isOpen, () -> {
                    postponed.remove(action);
                    action.run();
                });
            }
        });
        return true;
    }
}
