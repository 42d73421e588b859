package dev.hearsay.node.entity;

import dev.hearsay.api.entity.Entities;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** The application's side of a type; see {@link Entities.Builder}. */
record EntitySettings<E>(
        Entities.Loader<E> loader,
        @Nullable BiConsumer<String, E> onDrop,
        long idleNanos,
        long maxAgeNanos,
        int maxEntities,
        int concurrency,
        Executor executor) {}
