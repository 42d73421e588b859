package dev.hearsay.node.runtime;

import dev.hearsay.core.Event;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.WireException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator what to do when two sides differ in keys or labels. memberlist reports that in a few words, or not
 * at all. Its words stay in front, because people search for them. One for each node; belongs to its loop.
 */
public final class Mismatch {
    private static final String KEYS_DIFFER = "the keys differ: compare the keys of both sides";
    private static final String ONLY_THEY_ENCRYPT = "the other side encrypts and this one has no key: give it the key";
    private static final String ONLY_WE_ENCRYPT =
            "this side encrypts and the other does not: give the other the key, or turn verification off while keys are rolled out";
    private static final String LABELS_DIFFER = "the labels differ: compare the labels of both sides";

    private static final Logger log = LoggerFactory.getLogger(Mismatch.class);

    private final String node;
    private final Map<DropReason, LogLimit> limits = new EnumMap<>(DropReason.class);

    public Mismatch(String node) {
        this.node = node;
    }

    /** Returns what is wrong with a reply, and what to do about it. */
    public static String explain(WireException e) {
        return with(String.valueOf(e.getMessage()), hint(e.reason()));
    }

    /** Adds advice to the other side's refusal. It ignores letter case, in which memberlist's releases differ. */
    static String explainRefusal(String reason) {
        String words = reason.toLowerCase(Locale.ROOT);
        if (words.contains("no installed keys could decrypt")) {
            return with(reason, KEYS_DIFFER);
        } else if (words.contains("remote state is encrypted")) {
            return with(reason, ONLY_WE_ENCRYPT);
        } else if (words.contains("encryption is configured but")) {
            return with(reason, ONLY_THEY_ENCRYPT);
        } else if (words.contains("cluster label") || words.contains("label of another")) {
            return with(reason, LABELS_DIFFER);
        }
        return reason;
    }

    /** Logs dropped input: a mismatch as a rate-limited warning, and anything else for debugging. */
    public void onDropped(String what, SocketAddress from, WireException e, long now) {
        String hint = hint(e.reason());
        if (hint.isEmpty()) {
            log.debug("malformed {} from {}: {}", what, text(from), e.getMessage());
            return;
        }
        LogLimit limit = limits.computeIfAbsent(e.reason(), reason -> new LogLimit());
        if (limit.pass(now)) {
            log.warn(
                    "node '{}' dropped a {} from {}: {}; {}{}",
                    node,
                    what,
                    text(from),
                    e.getMessage(),
                    hint,
                    limit.takeHeldBack());
        }
    }

    /** Logs that two clusters stay apart. */
    public static void refused(String node, Event.MergeRefused refused) {
        log.warn(
                "node '{}' does not merge with the cluster of '{}' at {}: {}",
                node,
                refused.node(),
                refused.address(),
                refused.reason());
    }

    private static String text(SocketAddress from) {
        return from instanceof InetSocketAddress ip && !ip.isUnresolved()
                ? Endpoints.text(ip.getAddress(), ip.getPort())
                : String.valueOf(from);
    }

    private static String hint(DropReason reason) {
        return switch (reason) {
            case NOT_DECRYPTED -> KEYS_DIFFER;
            case ENCRYPTED -> ONLY_THEY_ENCRYPT;
            case NOT_ENCRYPTED -> ONLY_WE_ENCRYPT;
            case WRONG_LABEL -> LABELS_DIFFER;
            default -> "";
        };
    }

    private static String with(String text, String hint) {
        return hint.isEmpty() ? text : text + "; " + hint;
    }
}
