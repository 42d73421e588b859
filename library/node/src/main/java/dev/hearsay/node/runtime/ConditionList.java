package dev.hearsay.node.runtime;

import dev.hearsay.api.Condition;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's conditions, at most one of each kind. Whoever finds a fault reports it here, and this class logs it.
 * Thread-safe.
 *
 * <p>A state, such as being cut off, is {@linkplain #raise raised} and later {@linkplain #clear cleared}. An incident,
 * such as a packet with a wrong key, is {@linkplain #observe observed}, and expires unless it happens again.
 */
public final class ConditionList {
    /** How long an incident stays listed. It spans several scrapes, and several rounds of a stranger's retries. */
    private static final long INCIDENT_NANOS = TimeUnit.MINUTES.toNanos(3);

    /** A detail may list a thousand seeds, or quote a stranger. */
    private static final int MAX_DETAIL_CHARS = 2000;

    private static final Logger log = LoggerFactory.getLogger(ConditionList.class);

    private final String node;
    private final LongSupplier clock;
    private final Map<ConditionKind, Slot> slots = new EnumMap<>(ConditionKind.class);

    private static final class Slot {
        /** By remedy, so that one cause does not hide another. */
        final Map<String, LogLimit> lines = new TreeMap<>();

        @Nullable Condition condition;

        @Nullable Long expires;

        long since;

        /** When the incident last happened in another way than by a packet. */
        @Nullable Long besidesPackets;

        boolean logged;

        boolean awaitsDoctor;
    }

    /** The clock gives monotonic nanoseconds, on any thread. */
    public ConditionList(String node, LongSupplier clock) {
        this.node = node;
        this.clock = clock;
    }

    /** Lists a state or updates its text, and logs it once. */
    public synchronized void raise(ConditionKind kind, String detail, String remedy) {
        Slot slot = put(kind, detail, remedy);
        if (!slot.logged) {
            slot.logged = true;
            warn(slot, "");
        }
    }

    /** Lists a state and logs it, even if it has been logged before with another text. */
    public synchronized void raiseAnew(ConditionKind kind, String detail, String remedy) {
        Slot slot = put(kind, detail, remedy);
        slot.logged = true;
        warn(slot, "");
    }

    /** Lists a state without a warning, because it is usual during a start or has been printed already. */
    public synchronized void raiseQuietly(ConditionKind kind, String detail, String remedy) {
        put(kind, detail, remedy);
    }

    /** Lists an incident for three minutes, and logs at most one a minute for each remedy, which must be a constant. */
    public void observe(ConditionKind kind, String detail, String remedy) {
        observe(kind, detail, remedy, false);
    }

    synchronized void observe(ConditionKind kind, String detail, String remedy, boolean byPacket) {
        long now = clock.getAsLong();
        Slot slot = put(kind, detail, remedy);
        if (!byPacket) {
            slot.besidesPackets = now;
        }
        slot.expires = now + INCIDENT_NANOS;
        LogLimit lines = slot.lines.computeIfAbsent(remedy, absent -> new LogLimit());
        if (lines.pass(now)) {
            warn(slot, lines.takeHeldBack());
        }
    }

    /** Lists an incident for three minutes without a warning, because the caller logs more than a condition can say. */
    public synchronized void observeQuietly(ConditionKind kind, String detail, String remedy) {
        put(kind, detail, remedy).expires = clock.getAsLong() + INCIDENT_NANOS;
    }

    /** Lists and logs lasting damage. It stays until {@link #onExamined}, and is an incident from then on. */
    public synchronized void raiseUntilSeen(ConditionKind kind, String detail, String remedy) {
        Slot slot = put(kind, detail, remedy);
        slot.awaitsDoctor = true;
        warn(slot, "");
    }

    /** Notes that the doctor has asked for the conditions. */
    public synchronized void onExamined() {
        for (Slot slot : slots.values()) {
            if (slot.awaitsDoctor) {
                slot.awaitsDoctor = false;
                slot.expires = clock.getAsLong() + INCIDENT_NANOS;
            }
        }
    }

    /** Ends a condition, if the node has it. */
    public synchronized void clear(ConditionKind kind) {
        Slot slot = slots.get(kind);
        if (slot != null) {
            if (slot.logged) {
                log.info("member '{}': the condition {} has ended", node, kind.text());
            }
            slot.condition = null;
            slot.logged = false;
        }
    }

    /** Returns the condition of that kind, or null if the node does not have it. */
    public synchronized @Nullable Condition find(ConditionKind kind) {
        Slot slot = slots.get(kind);
        return slot == null || (slot.expires != null && clock.getAsLong() - slot.expires > 0) ? null : slot.condition;
    }

    /** Returns the incident of that kind if it has happened within that many nanoseconds, otherwise null. */
    public synchronized @Nullable Condition findWithin(ConditionKind kind, long nanos, boolean alsoByPacket) {
        Slot slot = slots.get(kind);
        if (slot == null || slot.expires == null) {
            return null;
        }
        Long last = alsoByPacket ? Long.valueOf(slot.expires - INCIDENT_NANOS) : slot.besidesPackets;
        return last != null && clock.getAsLong() - last <= nanos ? slot.condition : null;
    }

    /** Returns for how long the node has been in that state, or null if it is not. */
    public synchronized @Nullable Duration age(ConditionKind kind) {
        Slot slot = slots.get(kind);
        return slot == null || !has(kind) ? null : Duration.ofNanos(clock.getAsLong() - slot.since);
    }

    public boolean has(ConditionKind kind) {
        return find(kind) != null;
    }

    /** Returns the present conditions, the gravest first. */
    public synchronized List<Condition> current() {
        return slots.keySet().stream().map(this::find).filter(Objects::nonNull).toList();
    }

    /** Adds their number, and 1 or 0 for each kind that has ever occurred. */
    public synchronized void addFigures(Map<String, Object> figures) {
        figures.put("hearsay.conditions", (long) current().size());
        slots.keySet().forEach(kind -> figures.put("hearsay.condition_" + kind.text(), has(kind) ? 1L : 0L));
    }

    private Slot put(ConditionKind kind, String detail, String remedy) {
        Slot slot = slots.computeIfAbsent(kind, absent -> new Slot());
        String shown = detail.length() > MAX_DETAIL_CHARS ? detail.substring(0, MAX_DETAIL_CHARS) + "..." : detail;
        if (slot.condition == null) {
            slot.since = clock.getAsLong();
        }
        slot.condition = new Condition(kind.text(), shown, remedy);
        slot.expires = null;
        return slot;
    }

    private void warn(Slot slot, String suffix) {
        Condition condition = Objects.requireNonNull(slot.condition);
        log.warn(
                "member '{}': {}. Remedy: {} [{}]{}",
                node,
                condition.detail().replaceAll("\\p{Cc}+", " "),
                condition.remedy(),
                condition.name(),
                suffix);
    }
}
