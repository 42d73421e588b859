package dev.hearsay.wire.message;

import dev.hearsay.core.Message;
import dev.hearsay.core.StreamMessage.SerfState;
import dev.hearsay.core.StreamMessage.StatusTime;
import dev.hearsay.wire.DropCounters;
import dev.hearsay.wire.DropReason;
import dev.hearsay.wire.Limits;
import dev.hearsay.wire.WireException;
import dev.hearsay.wire.msgpack.Field;
import dev.hearsay.wire.msgpack.Fields;
import dev.hearsay.wire.msgpack.RawReader;
import dev.hearsay.wire.msgpack.RawWriter;
import dev.hearsay.wire.msgpack.Utf8;
import dev.hearsay.wire.msgpack.ValueSizes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serf's part of a push/pull, which memberlist carries as bytes: one kind byte and one map. */
public final class SerfPushPullCodec {
    private static final int HEAD = 2
            + Field.EVENT_TIME.size()
            + Field.EVENTS.size()
            + Field.TIME.size()
            + Field.LEFT_MEMBERS.size()
            + Field.QUERY_TIME.size()
            + Field.STATUS_TIMES.size();

    /** The header of a map, the keys. */
    private static final int EVENTS_OF_A_TIME = 1 + Field.EVENTS.size() + Field.TIME.size();

    private static final int EVENT = 1 + Field.NAME.size() + Field.PAYLOAD.size();

    /** Leaves room for the fields of later releases. */
    private static final int LINEAGE_BYTES = 4096;

    private static final long FIELDS = Field.EVENT_TIME.bit()
            | Field.EVENTS.bit()
            | Field.TIME.bit()
            | Field.LEFT_MEMBERS.bit()
            | Field.LINEAGE.bit()
            | Field.QUERY_TIME.bit()
            | Field.STATUS_TIMES.bit();

    private final RawReader in = new RawReader();
    private final Fields fields = new Fields(in);
    private final Fields ofTime = new Fields(in);
    private final Fields ofEvent = new Fields(in);
    private final DropCounters drops;

    public SerfPushPullCodec(DropCounters drops) {
        this.drops = drops;
    }

    /** Bytes that {@link #write} writes. */
    public static long size(SerfState state) {
        long total = (long) HEAD
                + ValueSizes.number(state.eventTime())
                + ValueSizes.number(state.time())
                + ValueSizes.number(state.queryTime());
        total += state.lineage().length() == 0 ? 0 : Field.LINEAGE.size() + ValueSizes.bytes(state.lineage());
        List<List<Message.UserEvent>> times = byTime(state.events());
        total += ValueSizes.container(times.size());
        for (List<Message.UserEvent> events : times) {
            total += EVENTS_OF_A_TIME + ValueSizes.number(events.get(0).time());
            total += ValueSizes.container(events.size());
            for (Message.UserEvent event : events) {
                total += EVENT + ValueSizes.text(event.name()) + ValueSizes.bytes(event.payload());
            }
        }
        total += ValueSizes.container(state.left().size());
        for (String name : state.left()) {
            total += ValueSizes.text(name);
        }
        total += ValueSizes.container(state.statusTimes().size());
        for (StatusTime status : state.statusTimes()) {
            total += ValueSizes.text(status.node()) + ValueSizes.number(status.time());
        }
        return total;
    }

    /** Returns the events of each time, in the order they are in. */
    private static List<List<Message.UserEvent>> byTime(List<Message.UserEvent> events) {
        List<List<Message.UserEvent>> times = new ArrayList<>();
        int from = 0;
        for (int i = 1; i <= events.size(); i++) {
            if (i == events.size() || events.get(i).time() != events.get(from).time()) {
                times.add(events.subList(from, i));
                from = i;
            }
        }
        return times;
    }

    private static void eventsOfATime(List<Message.UserEvent> events, RawWriter out) {
        out.map(2);
        out.key(Field.EVENTS).array(events.size());
        for (Message.UserEvent event : events) {
            out.map(2);
            out.key(Field.NAME).text(event.name());
            out.key(Field.PAYLOAD).bytesOrNil(event.payload());
        }
        out.key(Field.TIME).number(events.get(0).time());
    }

    /** Writes Serf's six fields and any lineage, names in sorted order, so that equal states are equal bytes. */
    public static void write(SerfState state, RawWriter out) {
        out.octet(Kind.SERF_PUSH_PULL);
        boolean lineage = state.lineage().length() > 0;
        out.map(lineage ? 7 : 6);
        out.key(Field.EVENT_TIME).number(state.eventTime());
        // Serf sends a ring of 512 places, most of them nil. We list only the times that have events.
        List<List<Message.UserEvent>> events = byTime(state.events());
        out.key(Field.EVENTS).array(events.size());
        events.forEach(each -> eventsOfATime(each, out));
        out.key(Field.TIME).number(state.time());
        out.key(Field.LEFT_MEMBERS).array(state.left().size());
        List<String> left = new ArrayList<>(state.left());
        left.sort(Comparator.naturalOrder());
        for (String name : left) {
            out.text(name);
        }
        if (lineage) {
            out.key(Field.LINEAGE).bytesOrNil(state.lineage());
        }
        out.key(Field.QUERY_TIME).number(state.queryTime());
        out.key(Field.STATUS_TIMES).map(state.statusTimes().size());
        List<StatusTime> times = new ArrayList<>(state.statusTimes());
        times.sort(Comparator.comparing(StatusTime::node));
        for (StatusTime status : times) {
            out.text(status.node());
            out.number(status.time());
        }
    }

    /**
     * Reads Serf's state. If it is malformed or not Serf's, counts that and returns null, so that the members can still
     * be merged.
     */
    public @Nullable SerfState read(byte[] source, int from, int to) {
        if (from == to) {
            return null;
        }
        try {
            if (source[from] != Kind.SERF_PUSH_PULL) {
                throw new WireException(DropReason.UNKNOWN_STATE, "not Serf's state");
            }
            in.reset(source, from + 1, to);
            fields.read(FIELDS);
            List<StatusTime> times = fields.enter(Field.STATUS_TIMES) ? statusTimes() : List.of();
            List<String> left = fields.enter(Field.LEFT_MEMBERS) ? names() : List.of();
            List<Message.UserEvent> events = fields.enter(Field.EVENTS) ? events() : List.of();
            return new SerfState(
                    fields.number(Field.TIME, Long.MAX_VALUE),
                    times,
                    left,
                    fields.number(Field.EVENT_TIME, Long.MAX_VALUE),
                    fields.number(Field.QUERY_TIME, Long.MAX_VALUE),
                    events,
                    fields.bytes(Field.LINEAGE, LINEAGE_BYTES));
        } catch (WireException e) {
            drops.count(DropReason.UNKNOWN_STATE);
            return null;
        }
    }

    private List<StatusTime> statusTimes() throws WireException {
        int entries = count(in.map());
        List<StatusTime> times = new ArrayList<>(Math.min(entries, 64));
        for (int i = 0; i < entries; i++) {
            String name = name();
            if (in.peek() != RawReader.Type.NUMBER) {
                drops.count(DropReason.BAD_RECORD);
                in.skip();
                continue;
            }
            long time = in.number();
            if (name == null || time < 0) {
                drops.count(DropReason.BAD_RECORD);
            } else {
                times.add(new StatusTime(name, time));
            }
        }
        return times;
    }

    /** Reads the events, and sorts them by time. A malformed one is dropped alone. */
    private List<Message.UserEvent> events() throws WireException {
        int places = in.array();
        if (places > Limits.EVENT_PLACES) {
            throw new WireException(
                    DropReason.TOO_LONG, places + " places for events: must be at most " + Limits.EVENT_PLACES);
        }
        List<Message.UserEvent> events = new ArrayList<>();
        for (int i = 0; i < places; i++) {
            int end = endOfNext();
            try {
                if (in.peek() != RawReader.Type.NIL) {
                    eventsOfATime(events);
                }
            } catch (WireException e) {
                drops.count(DropReason.BAD_RECORD);
            }
            in.position(end);
        }
        events.sort(Comparator.comparingLong(Message.UserEvent::time));
        return List.copyOf(events);
    }

    private void eventsOfATime(List<Message.UserEvent> into) throws WireException {
        ofTime.read(Field.EVENTS.bit() | Field.TIME.bit());
        long time = ofTime.number(Field.TIME, Long.MAX_VALUE);
        int count = ofTime.enter(Field.EVENTS) ? in.array() : 0;
        for (int i = 0; i < count; i++) {
            int end = endOfNext();
            try {
                ofEvent.read(Field.NAME.bit() | Field.PAYLOAD.bit());
                if (into.size() >= Limits.EVENTS) {
                    throw new WireException(DropReason.TOO_LONG, "more than " + Limits.EVENTS + " events");
                }
                into.add(new Message.UserEvent(
                        time,
                        ofEvent.text(Field.NAME, Limits.SERF_NAME_BYTES),
                        ofEvent.bytes(Field.PAYLOAD, Limits.SERF_PAYLOAD_BYTES),
                        false));
            } catch (WireException e) {
                drops.count(DropReason.BAD_RECORD);
            }
            in.position(end);
        }
    }

    /** Returns where the next object ends, and stays before it. */
    private int endOfNext() throws WireException {
        int start = in.position();
        in.skip();
        int end = in.position();
        in.position(start);
        return end;
    }

    private List<String> names() throws WireException {
        int elements = count(in.array());
        List<String> names = new ArrayList<>(Math.min(elements, 64));
        for (int i = 0; i < elements; i++) {
            String name = name();
            if (name == null) {
                drops.count(DropReason.BAD_RECORD);
            } else {
                names.add(name);
            }
        }
        return names;
    }

    /** Reads the next object as a member's name; null if it cannot be one. */
    private @Nullable String name() throws WireException {
        int length = in.passRaw();
        return length <= 0 || length > Limits.NAME_BYTES
                ? null
                : Utf8.strict(in.source(), in.position() - length, length);
    }

    private static int count(int announced) throws WireException {
        if (announced > Limits.CLAIMS) {
            throw new WireException(
                    DropReason.TOO_LONG, announced + " members in Serf's state: must be at most " + Limits.CLAIMS);
        }
        return announced;
    }
}
