package dev.hearsay.api.node.partition;

import dev.hearsay.api.partition.KeyHash;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.partition.Partitions;

/** Collects and checks the settings of one map. */
final class PartitionsBuilder implements Partitions.Builder {
    private final NodePartitions node;
    private PartitionSettings settings = PartitionSettings.DEFAULT;

    PartitionsBuilder(NodePartitions node) {
        this.node = node;
    }

    @Override
    public Partitions.Builder among(String tag, String expression) {
        settings = settings.withAmong(tag, expression);
        return this;
    }

    @Override
    public Partitions.Builder count(int count) {
        settings = settings.withCount(count);
        return this;
    }

    @Override
    public Partitions.Builder replicas(int replicas) {
        settings = settings.withReplicas(replicas);
        return this;
    }

    @Override
    public Partitions.Builder load(double load) {
        settings = settings.withLoad(load);
        return this;
    }

    @Override
    public Partitions.Builder zoneTag(String tag) {
        settings = settings.withZoneTag(tag);
        return this;
    }

    @Override
    public Partitions.Builder weightTag(String tag) {
        settings = settings.withWeightTag(tag);
        return this;
    }

    @Override
    public Partitions.Builder keyHash(KeyHash keyHash) {
        settings = settings.withKeyHash(keyHash);
        return this;
    }

    @Override
    public Partitions build() {
        return node.open(settings);
    }
}
