package dev.hearsay.node.log;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.internal.HasVerdict;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.text.ControlCharacters;
import java.util.concurrent.CancellationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the failures of calls whose futures applications tend to ignore: once a minute for each call and cause. Thread-safe. */
final class FailedCallLog {
    private static final Logger log = LoggerFactory.getLogger(FailedCallLog.class);

    private final String node;
    private final LineQuota quota;

    FailedCallLog(String node, NodeLoop loop) {
        this.node = node;
        this.quota = new LineQuota(
                loop,
                1,
                (kind, count) -> log.warn("member '{}': {} {} more times in the last minute", node, kind, count));
    }

    void onFailure(String call, Throwable failure) {
        if (log.isWarnEnabled() && !(failure instanceof CancellationException)) {
            String kind = call + " failed with " + publicType(failure).getSimpleName();
            if (quota.admits(kind)) {
                log.warn(
                        "member '{}': {} ({}). The call's future reports each failure, and this log only one a minute",
                        node,
                        kind,
                        ControlCharacters.escape(String.valueOf(failure.getMessage())));
            }
        }
    }

    /** Returns the class by which the Javadoc knows the failure. */
    private static Class<?> publicType(Throwable failure) {
        Class<?> type = failure.getClass();
        return failure instanceof HasVerdict ? requireNonNull(type.getSuperclass()) : type;
    }

    void summarize() {
        quota.summarize();
    }
}
