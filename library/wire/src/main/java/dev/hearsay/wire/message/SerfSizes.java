package dev.hearsay.wire.message;

import dev.hearsay.core.Bytes;
import dev.hearsay.core.Message;
import dev.hearsay.wire.msgpack.Field;
import dev.hearsay.wire.msgpack.ValueSizes;

/** Computes the sizes of the messages of {@link SerfCodec}, without memberlist's kind byte. */
public final class SerfSizes {
    /** A kind byte and the header of a map with less than 16 entries. */
    private static final int HEAD = 2;

    private static final int BOOL = 1;
    /** A number below 128. */
    private static final int SMALL = 1;

    private static final int INTENT = HEAD + Field.TIME.size() + Field.NODE.size();

    private static final int EVENT =
            HEAD + Field.COALESCE.size() + BOOL + Field.TIME.size() + Field.NAME.size() + Field.PAYLOAD.size();

    private static final int QUERY = HEAD
            + Field.ADDR.size()
            + Field.FILTERS.size()
            + Field.FLAGS.size()
            + SMALL
            + Field.ID.size()
            + Field.TIME.size()
            + Field.NAME.size()
            + Field.PAYLOAD.size()
            + Field.PORT.size()
            + Field.RELAY_FACTOR.size()
            + Field.SOURCE_NODE.size()
            + Field.TIMEOUT.size();

    private static final int ANSWER = HEAD
            + Field.FLAGS.size()
            + SMALL
            + Field.FROM.size()
            + Field.ID.size()
            + Field.TIME.size()
            + Field.PAYLOAD.size();

    /** With the header of the map inside, and an empty zone. */
    private static final int RELAY = HEAD
            + Field.DEST_ADDR.size()
            + 1
            + Field.IP.size()
            + Field.PORT.size()
            + Field.ZONE.size()
            + SMALL
            + Field.DEST_NAME.size();

    /** Our own kind byte, version, kind. */
    private static final int EXTENSION = 3;

    /** With the header of the map inside. */
    private static final int HEARTBEATS = EXTENSION + 1 + Field.NODES.size();

    private SerfSizes() {}

    public static int of(Message.Upper message) {
        return switch (message) {
            case Message.LeaveIntent leave ->
                INTENT + ValueSizes.number(leave.time()) + ValueSizes.text(leave.node()) + Field.PRUNE.size() + BOOL;
            case Message.BoundLeaveIntent bound ->
                of(bound.intent())
                        + Field.INCARNATION.size()
                        + ValueSizes.number(bound.incarnation())
                        + (bound.forced() ? Field.FORCED.size() + BOOL : 0);
            case Message.JoinIntent join -> INTENT + ValueSizes.number(join.time()) + ValueSizes.text(join.node());
            case Message.UserEvent event ->
                EVENT
                        + ValueSizes.number(event.time())
                        + ValueSizes.text(event.name())
                        + ValueSizes.bytes(event.payload());
            case Message.Query query -> query(query);
            case Message.QueryAnswer answer ->
                ANSWER
                        + ValueSizes.text(answer.from())
                        + ValueSizes.sequence(answer.id())
                        + ValueSizes.number(answer.time())
                        + ValueSizes.bytes(answer.payload());
            case Message.Relay relay ->
                RELAY
                        + ValueSizes.ip(relay.to())
                        + ValueSizes.number(relay.to().port())
                        + ValueSizes.text(relay.name())
                        + of(relay.message());
            case Message.Heartbeats heartbeats ->
                HEARTBEATS + ValueSizes.raw(heartbeats.beats().size() * Message.Beat.BYTES);
            case Message.Extension frame -> EXTENSION + frame.body().length();
            case Message.State state -> EXTENSION + StateCodec.size(state.frame());
            case Message.User user -> user.content().length();
        };
    }

    private static int query(Message.Query query) {
        int filters = ValueSizes.container(query.filters().size());
        for (Bytes filter : query.filters()) {
            filters += ValueSizes.bytes(filter);
        }
        return QUERY
                + filters
                + ValueSizes.ip(query.asker())
                + ValueSizes.sequence(query.id())
                + ValueSizes.number(query.time())
                + ValueSizes.text(query.name())
                + ValueSizes.bytes(query.payload())
                + ValueSizes.number(query.asker().port())
                + ValueSizes.number(query.relayFactor())
                + ValueSizes.text(query.source())
                + ValueSizes.number(query.timeoutNanos());
    }
}
