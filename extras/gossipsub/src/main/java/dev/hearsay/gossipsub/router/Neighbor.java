package dev.hearsay.gossipsub.router;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.Explanation.Action;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a router knows about one peer, while it is connected and for a while afterwards. */
final class Neighbor {
    private static final int MAX_DECISIONS = 16;

    final PeerId id;
    Contact contact;
    boolean connected;
    long disconnectedAt;

    @Nullable Bytes record;

    /** The format of ids that its software has by default. Null until it has identified itself. */
    @Nullable IdFormat likelyFormat;

    /** All topics that it subscribes to, whether or not we care about them. */
    final Set<String> subscriptions = new LinkedHashSet<>();

    /** Its part in the topics that we care about, or did recently. */
    final Map<String, Link> links = new LinkedHashMap<>();

    final List<Decided> decisions = new ArrayList<>();

    /** The score as of the last heartbeat or penalty. */
    double score;

    /** The part of the score that P6 makes up: 0 or less. */
    double crowding;

    boolean graylisted;

    // Fading counts for P5 and P7, and the latest cause of each.
    double reports;
    String lastReport = "";
    double violations;
    String lastViolation = "";

    // What it has used of its limits since the last heartbeat.
    int ihaveFrames;
    int idsRequested;
    int idsAnnounced;
    int idBytesRequested;
    int idBytesAnnounced;
    int idsDeclined;
    int offers;

    /** Messages that it has declined, with the heartbeat in which it did. */
    final Map<MessageId, Integer> declined = new LinkedHashMap<>();

    /** Messages that it announced and was asked for, oldest first. */
    final List<Promise> promises = new ArrayList<>();

    record Decided(long at, Action action, @Nullable String topic, String reason) {}

    record Promise(String topic, MessageId id, long askedAt) {}

    Neighbor(Contact contact) {
        this.id = contact.id();
        this.contact = contact;
    }

    boolean isDirect() {
        return contact.role() == Contact.Role.DIRECT;
    }

    /** Returns whether it is a direct peer, or has at least that score. */
    boolean reaches(double threshold) {
        return score >= threshold || isDirect();
    }

    /** Returns whether nothing counts against it but its address. */
    boolean isWellBehaved() {
        return score >= crowding;
    }

    Link link(Topic topic) {
        Link link = links.get(topic.name);
        if (link == null) {
            link = new Link(this, topic);
            links.put(topic.name, link);
        }
        link.topic = topic;
        return link;
    }

    void remember(Decided decision) {
        if (decisions.size() == MAX_DECISIONS) {
            decisions.remove(0);
        }
        decisions.add(decision);
    }

    void resetLimits() {
        ihaveFrames = 0;
        idsRequested = 0;
        idsAnnounced = 0;
        idBytesRequested = 0;
        idBytesAnnounced = 0;
        idsDeclined = 0;
        offers = 0;
    }
}
