package dev.hearsay.agent.http.stream;

import dev.hearsay.agent.http.figures.FigureSample;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The kinds of events in {@code /v1/stream}, each with the record of its data. */
public enum FeedKind {
    /** Something happened to a member. */
    MEMBER(ClusterFeed.MemberNews.class),
    /** A user event. */
    USER(ClusterFeed.UserNews.class),
    /** A query. */
    QUERY(ClusterFeed.QueryNews.class),
    /** A change of shared state: in a feed of its own, see {@link StateFeed}. */
    STATE(StateFeed.StateNews.class),
    /** The agent's figures, once a second: in a feed of its own, see {@link FigureSample}. */
    FIGURES(FigureSample.class),
    /** A change of a service's instance: in a feed of its own, see {@link ServiceFeed}. */
    SERVICE(ServiceFeed.ServiceNews.class),
    /** A packet that the agent has sent or received: in a feed of its own, see {@link PacketFeed}. */
    PACKET(PacketFeed.PacketNews.class);

    /** The kinds that have a feed and ids of their own. */
    public static final Set<FeedKind> ALONE = EnumSet.of(STATE, FIGURES, SERVICE, PACKET);

    private final Class<? extends Record> form;

    FeedKind(Class<? extends Record> form) {
        this.form = form;
    }

    /** Returns its name in the stream. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    public Class<? extends Record> form() {
        return form;
    }

    /** Returns the kind of this name, or null. */
    public static @Nullable FeedKind find(String text) {
        return Arrays.stream(values())
                .filter(kind -> kind.text().equals(text))
                .findFirst()
                .orElse(null);
    }

    /** Lists all names, for error messages. */
    public static String all() {
        return Arrays.stream(values()).map(FeedKind::text).collect(Collectors.joining(", "));
    }
}
