package dev.hearsay.node.entity;

import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.internal.Require;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.HandsOver;
import dev.hearsay.node.feature.Stage;
import dev.hearsay.node.feature.Step;
import dev.hearsay.node.partition.NodePartitions;
import dev.hearsay.node.partition.Subject;
import dev.hearsay.node.runtime.EnumCounters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** All entity types of one node. Any thread, except for {@link #begin} and {@link #stop}. */
public final class NodeEntities implements HandsOver {
    /** Part of the format: members with different counts cannot share a type. */
    private static final int PARTITIONS = 1024;

    /** Interrupted handlers get the last eighth of the time for moving partitions. A guess. */
    private static final int INTERRUPT_DIVISOR = 8;

    private final FeatureContext context;
    private final EnumCounters<EntityReports.Figure> figures =
            new EnumCounters<>("hearsay.", EntityReports.Figure.class);
    private final List<EntityTable<?>> tables = new CopyOnWriteArrayList<>();

    /** Starts nothing. */
    public NodeEntities(FeatureContext context) {
        this.context = context;
        context.lifecycle().serving().observe(() -> tables.forEach(EntityTable::onServingChanged));
    }

    /** See {@link dev.hearsay.api.Cluster#entities(String, Entities.Loader)}. */
    public <E> Entities.Builder<E> builder(String name, Entities.Loader<E> loader) {
        return new EntitiesBuilder<>(
                context, this, partitions(name), new EntityReports(context, name, figures), loader);
    }

    /** See {@link dev.hearsay.api.Cluster#entities(String)}. */
    public Entities<?> sender(String name) {
        return new EntitySender<>(partitions(name).build());
    }

    private Partitions.Builder partitions(String name) {
        Require.length("name", name, Entities.MAX_NAME_BYTES);
        return context.feature(NodePartitions.class)
                .builder()
                .name(Subject.ENTITY_PREFIX + name)
                .amongHolders()
                .count(PARTITIONS);
    }

    /** Keeps the table until its partitions have ended. */
    void add(EntityTable<?> table, Partitions partitions) {
        tables.add(table);
        var _ = partitions.closed().thenRun(() -> tables.remove(table));
    }

    @Override
    public void addFigures(Map<String, Object> all) {
        figures.addTo(all);
    }

    @Override
    public Step begin(Stage stage, TimeLeft time) {
        if (stage == Stage.MOVE_PARTITIONS) {
            long nanos = time.nanos() - time.nanos() / INTERRUPT_DIVISOR;
            context.loop().schedule(() -> tables.forEach(EntityTable::interruptAll), nanos);
        }
        return Step.DONE;
    }

    @Override
    public CompletableFuture<Void> stop() {
        tables.forEach(EntityTable::stop);
        return HandsOver.super.stop();
    }
}
