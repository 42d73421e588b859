package dev.hearsay.node.lease;

import dev.hearsay.api.Cluster.Subscription;
import dev.hearsay.api.lease.Holder;
import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.NodeLoop;
import java.util.Optional;
import java.util.function.Consumer;

/** Asks the voters for a lease's holder each second, and tells a listener of changes. On the loop, except for closing. */
final class HolderWatch implements Subscription {
    private final NodeLoop loop;
    private final Consumer<Consumer<LeaseStatus>> survey;
    private final ListenerQueue<Optional<Holder>> queue;
    private volatile boolean closed;

    /** The token that the listener knows: 0 for no holder, and -1 before its first call. */
    private long told = -1;

    HolderWatch(FeatureContext context, Consumer<Consumer<LeaseStatus>> survey, Consumer<Optional<Holder>> listener) {
        this.loop = context.loop();
        this.survey = survey;
        this.queue = new ListenerQueue<>(listener, 1, context.callbacks(), () -> {});
    }

    void ask() {
        if (!closed && !loop.stopped()) {
            survey.accept(this::onStatus);
        }
    }

    private void onStatus(LeaseStatus status) {
        Optional<Holder> holder = status.leases().stream().findFirst();
        long token = holder.map(Holder::token).orElse(0L);
        if (token != told && status.problem().isEmpty()) {
            told = token;
            queue.offer(holder);
        }
        loop.schedule(this::ask, Time.SECOND);
    }

    @Override
    public void close() {
        closed = true;
        queue.close();
    }
}
