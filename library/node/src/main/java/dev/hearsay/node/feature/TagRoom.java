package dev.hearsay.node.feature;

import static java.util.Collections.emptyMap;

import dev.hearsay.api.partition.Partitions;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Node;
import dev.hearsay.core.membership.ProcessId;
import dev.hearsay.wire.Tags;
import dev.hearsay.wire.Trailer;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Shares the {@linkplain Metadata#maxTagBytes room for tags} between the application and the partitions. Whichever asks
 * for too much is refused, so partitions can always say that they hand over. Thread-safe.
 */
public final class TagRoom implements Feature {
    /** Begins the tag that takes a member out of the partition maps with the name that follows. */
    public static final String CLOSED_TAG = "hearsay-closed/";

    private final FeatureContext context;
    private final Metadata metadata;
    private Map<String, String> reserved = emptyMap();

    /** The application's latest change, which the member list may not show yet. */
    private @Nullable Map<String, String> admitted;

    public TagRoom(FeatureContext context) {
        this.context = context;
        this.metadata = context.setup().metadata();
    }

    /** Replaces the reservation with room for these tags, or throws {@link IllegalArgumentException} if they need more than is left. */
    public synchronized void reserve(Map<String, String> tags) {
        if (Tags.encodedSize(tags) > Tags.encodedSize(reserved)) {
            check(admitted != null ? admitted : context.members().self().tags(), tags);
        }
        reserved = tags;
    }

    /** Like {@link #encode}, for a change by the application. It also throws if the tags need reserved room. */
    public synchronized Bytes admit(Map<String, String> tags, Node node) {
        check(tags, reserved);
        Bytes meta = encode(tags, node);
        admitted = tags;
        return meta;
    }

    /** On the loop: returns the node's metadata with these tags, or throws {@link IllegalArgumentException}. */
    public Bytes encode(Map<String, String> tags, Node node) {
        return metadata.encode(
                context.name(),
                tags,
                ProcessId.ofReplica(node.state().replica()),
                Trailer.shutdown(node.self().meta()));
    }

    private void check(Map<String, String> tags, Map<String, String> own) {
        Map<String, String> all = new TreeMap<>(tags);
        if (!own.isEmpty()) {
            all.keySet().removeIf(key -> key.equals(Partitions.HOLDS_TAG) || key.startsWith(CLOSED_TAG));
            all.putAll(own);
        }
        metadata.check(all, own.isEmpty() ? "" : ", including those of partitions and entities");
    }
}
