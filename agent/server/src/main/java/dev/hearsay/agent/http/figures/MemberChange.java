package dev.hearsay.agent.http.figures;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** How a member differs from what it was at its previous event. The kind {@code updated} alone does not tell. */
public enum MemberChange {
    RESTARTED,
    RESTARTING,
    STAYING,
    ADDRESS,
    TAGS,
    SERVING,
    NOT_SERVING;

    /** Describes the field that lists them. */
    public static final String FIELD = "What has changed since the member's previous event: restarted (it is another"
            + " process), restarting, staying (it is not leaving after all), address, tags, serving or not_serving";

    /** Returns the names of all changes between two states of one member. */
    public static List<String> between(ClusterMember before, ClusterMember after) {
        return Arrays.stream(values())
                .filter(change -> change.isBetween(before, after))
                .map(change -> change.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    private boolean isBetween(ClusterMember before, ClusterMember after) {
        return switch (this) {
            case RESTARTED -> before.processId() != after.processId();
            case RESTARTING -> !before.restarting() && after.restarting();
            case STAYING ->
                before.status() == Status.LEAVING
                        && after.status() == Status.ALIVE
                        && !RESTARTED.isBetween(before, after);
            case ADDRESS -> !before.address().equals(after.address());
            case TAGS -> !before.tags().equals(after.tags());
            case SERVING -> !before.serving() && after.serving();
            case NOT_SERVING -> before.serving() && !after.serving();
        };
    }
}
