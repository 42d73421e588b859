package dev.hearsay.node.state;

import dev.hearsay.api.Codec;
import dev.hearsay.api.StateChange;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.text.ControlCharacters;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs and counts the values that watchers miss, because their codec cannot read them. Thread-safe. */
final class UnreadableValues {
    private static final Logger log = LoggerFactory.getLogger(UnreadableValues.class);

    private final FeatureContext context;
    private final LogLimit lines = new LogLimit();
    private final AtomicLong count = new AtomicLong();

    UnreadableValues(FeatureContext context) {
        this.context = context;
    }

    /** Returns the value, or null if a watcher must do without it. */
    <V> @Nullable V decodeOrOmit(Codec<V> codec, byte[] bytes, Supplier<String> what) {
        try {
            return SharedTypes.decodeOrFail(codec, bytes, what);
        } catch (IllegalArgumentException e) {
            report(what.get());
            warn(what, e);
            return null;
        }
    }

    /** Returns a watcher's value. The watcher's queue logs the codec's exception, and skips the change. */
    <V> @Nullable V decodeOrThrow(Codec<V> codec, StateChange change) {
        try {
            return change.after(codec);
        } catch (RuntimeException e) {
            report("a change of map '" + change.collection() + "'");
            throw e;
        }
    }

    long count() {
        return count.get();
    }

    private void report(String what) {
        count.incrementAndGet();
        context.loop()
                .conditions()
                .observeQuietly(
                        ConditionKind.VALUES_UNREADABLE,
                        "the application does not get " + what + ", because the codec cannot decode the value",
                        "correct the class or codec, or replace the value. The data is still stored, and Codec.BYTES reads it");
    }

    private synchronized void warn(Supplier<String> what, Throwable cause) {
        if (lines.pass(context.loop().nanoTime())) {
            log.warn(
                    "member '{}' omits {} for a watcher, because the codec cannot decode it. The data is still stored: correct the class or codec, or read it with Codec.BYTES{}",
                    context.name(),
                    ControlCharacters.escape(what.get()),
                    lines.takeHeldBack(),
                    cause);
        }
    }
}
