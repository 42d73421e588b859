package dev.hearsay.node;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.partition.Partitions;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.TagRoom;
import dev.hearsay.wire.Tags;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/** Changes the tags and other metadata that this node announces. Any thread. */
record OwnMetadata(FeatureContext context) {

    CompletableFuture<Void> tags(Map<String, String> tags) {
        Map<String, String> all = new TreeMap<>(checkTags(tags));
        // Tags that cannot fit throw at once.
        context.setup().metadata().check(all);
        return retag(all, key -> true);
    }

    CompletableFuture<Void> changeTags(Map<String, String> set, Collection<String> remove) {
        Map<String, String> added = new TreeMap<>(checkTags(requireNonNull(set, "set is null")));
        List<String> removed = List.copyOf(requireNonNull(remove, "remove is null"));
        return retag(added, removed::contains);
    }

    private CompletableFuture<Void> retag(Map<String, String> added, Predicate<String> removed) {
        // The node owns this tag. Without it, even for a moment, the member's partitions would move.
        added.remove(Partitions.HOLDS_TAG);
        CompletableFuture<Void> result = context.promises()
                .reported("a change of tags", context.promises().make());
        context.members().onRetag();
        context.promises().post(result, 0, () -> {
            boolean changed = context.promises().attempt(result, (node, now, out) -> {
                Map<String, String> tags = new TreeMap<>(Tags.decode(node.self().meta()));
                tags.keySet().removeIf(key -> removed.test(key) && !key.equals(Partitions.HOLDS_TAG));
                tags.putAll(added);
                node.updateMeta(context.feature(TagRoom.class).admit(tags, node), now, out);
            });
            if (changed) {
                context.loop().publish();
                context.promises().complete(result, null);
            }
        });
        return result;
    }

    /** Replaces the metadata of a node on bare memberlist. */
    CompletableFuture<Void> updateMeta(Bytes meta) {
        CompletableFuture<Void> result = context.promises().make();
        context.members().onRetag();
        context.promises().post(result, meta.length(), () -> {
            context.loop().turn((node, now, out) -> node.updateMeta(meta, now, out));
            context.loop().publish();
            context.promises().complete(result, null);
        });
        return result;
    }

    /** Returns the tags, or throws an exception that says where a null is. */
    private static Map<String, String> checkTags(Map<String, String> tags) {
        requireNonNull(tags, "tags is null").forEach((key, value) -> {
            requireNonNull(key, "a key in tags is null");
            requireNonNull(value, () -> "the value of '" + key + "' in tags is null");
        });
        return tags;
    }
}
