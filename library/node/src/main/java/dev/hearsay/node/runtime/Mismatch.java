package dev.hearsay.node.runtime;

import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.WireException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the operator what to do when two sides differ in keys, labels or transports. memberlist reports that in a few
 * words, or not at all. Its words stay in front, because people search for them. One for each node; belongs to its loop.
 */
public record Mismatch(ConditionList conditions) {
    private static final String KEYS_DIFFER = "the keys differ, so compare the keys of both sides";
    private static final String SEPARATE_CLUSTERS =
            ", or give separate applications each its own label (hearsay.label)";
    private static final String ONLY_THEY_ENCRYPT =
            "the other side encrypts and this one has no key, so give it the key";
    private static final String ONLY_WE_ENCRYPT =
            "this side encrypts and the other does not, so give the other the key";
    private static final String LABELS_DIFFER = "the labels differ, so compare the labels of both sides";

    private static final Logger log = LoggerFactory.getLogger(Mismatch.class);

    /** Returns what an unreadable reply says about a seed. */
    public static SeedAnswer outcome(WireException e) {
        return switch (e.reason()) {
            case NOT_DECRYPTED, ENCRYPTED, NOT_ENCRYPTED -> SeedAnswer.REFUSED_KEY;
            default -> SeedAnswer.ABSENT;
        };
    }

    /** Returns what is wrong with a reply, and what to do about it. */
    public static String explain(WireException e) {
        return with(
                String.valueOf(e.getMessage()),
                switch (e.reason()) {
                    case UNKNOWN_KIND -> "use the member's gossip port (7946 by default), not its RPC or HTTP port";
                    // A reply does not state its label, which only takes part in the encryption.
                    case NOT_DECRYPTED -> "the keys or the labels differ, so compare both settings on both sides";
                    default -> hint(e.reason());
                });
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

    /** Reports dropped input: a mismatch as a condition, and anything else in the debug log. */
    public void onDropped(String what, SocketAddress from, WireException e) {
        String hint = hint(e.reason());
        if (hint.isEmpty()) {
            log.debug("malformed {} from {}: {}", what, text(from), e.getMessage());
            return;
        }
        conditions.observe(
                e.reason() == DropReason.WRONG_LABEL ? ConditionKind.LABEL_MISMATCH : ConditionKind.KEY_MISMATCH,
                "dropped a " + what + " from " + text(from) + ": " + e.getMessage(),
                hint.equals(KEYS_DIFFER) ? hint + SEPARATE_CLUSTERS : hint,
                what.equals("packet"));
    }

    /** Reports a refused connection. The difference continues a sentence about the other side. */
    public void onOtherTransport(String host, String difference) {
        conditions.observe(
                ConditionKind.TRANSPORT_MISMATCH,
                "refused a connection from " + host + ", which " + difference,
                "give both sides the same transport and TLS settings");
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
