package dev.hearsay.agent.http.figures;

import dev.hearsay.agent.http.json.Field;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.MemberEvent;
import dev.hearsay.core.Address;
import dev.hearsay.node.runtime.Endpoints;
import dev.hearsay.node.text.HostPort;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What this agent has heard of each member since it started, in memory only. It keeps the last {@value #MAX_PER_MEMBER}
 * events of a member, and {@value #MAX_EVENTS} in all. The oldest goes first, so a flapping member pushes out its own
 * past before that of others. Thread-safe.
 */
public final class MemberHistory {
    /** How many events are kept of one member. */
    static final int MAX_PER_MEMBER = 64;
    /** How many are kept in all. */
    static final int MAX_EVENTS = 16_384;

    private final Map<String, Past> members = new HashMap<>();
    /** All events, the oldest first. */
    private final Set<Entry> order = new LinkedHashSet<>();

    /** One member's events, and how many were forgotten. They form a chain, because most members have only one. */
    private static final class Past {
        private Entry oldest;
        private Entry newest;
        private int size = 1;
        private long forgotten;

        Past(Entry first) {
            oldest = first;
            newest = first;
        }
    }

    /** Keeps only what is shown of an event: the member itself would take twice the memory. */
    private static final class Entry {
        private final String name;
        private final long atMillis;
        private final MemberEvent.Kind kind;
        private final String by;
        private final List<String> changes;
        private final ClusterMember.Status status;
        private final long incarnation;
        private final Address address;
        private final Map<String, String> tags;
        private @Nullable Entry next;

        Entry(MemberEvent event, List<String> changes, Instant at) {
            ClusterMember member = event.member();
            name = member.name();
            atMillis = at.toEpochMilli();
            kind = event.kind();
            by = event.by();
            this.changes = List.copyOf(changes);
            status = member.status();
            incarnation = member.incarnation();
            address = Endpoints.toAddress(member.address());
            tags = member.tags();
        }

        HistoryEntry shown() {
            return new HistoryEntry(
                    Instant.ofEpochMilli(atMillis).toString(),
                    kind.name().toLowerCase(Locale.ROOT),
                    by,
                    changes,
                    status.text(),
                    incarnation,
                    HostPort.of(Endpoints.toSocket(address)).toString(),
                    tags);
        }
    }

    /** Something that happened to a member. */
    record HistoryEntry(
            @Field("When this agent heard it, RFC 3339") String at,

            @Field(
                    "joined, updated, suspected, refuted, failed, damped, leaving, left, reaped, name_conflict or name_lost")
            String kind,

            @Field("Who brought it about: the accuser, or the address that claims a name; else empty")
            String by,

            @Field(MemberChange.FIELD) List<String> changes,
            @Field("The member's status just after") String status,
            @Field("Its incarnation just after") long incarnation,
            @Field("Its address, as ip:port") String address,
            @Field("Its tags") Map<String, String> tags) {}

    /** What is remembered of a member. */
    public record HistoryBody(
            @Field("The member") String name,

            @Field("How many earlier events were forgotten for want of room")
            long forgotten,

            @Field("What this agent heard since it started, the oldest first")
            List<HistoryEntry> entries) {}

    /** Remembers an event, with the names of its {@linkplain MemberChange changes}. */
    public synchronized void add(MemberEvent event, List<String> changes, Instant at) {
        Entry entry = new Entry(event, changes, at);
        order.add(entry);
        Past past = members.get(entry.name);
        if (past == null) {
            past = new Past(entry);
            members.put(entry.name, past);
        } else {
            past.newest.next = entry;
            past.newest = entry;
            past.size++;
        }
        if (past.size > MAX_PER_MEMBER) {
            forgetOldest(past);
        } else if (order.size() > MAX_EVENTS) {
            forgetOldest(Objects.requireNonNull(members.get(order.iterator().next().name)));
        }
    }

    private void forgetOldest(Past past) {
        Entry oldest = past.oldest;
        order.remove(oldest);
        if (oldest.next == null) {
            members.remove(oldest.name);
        } else {
            past.oldest = oldest.next;
            past.size--;
            past.forgotten++;
        }
    }

    /** Returns the member's history, which may be empty. */
    public synchronized HistoryBody of(String name) {
        Past past = members.get(name);
        if (past == null) {
            return new HistoryBody(name, 0, List.of());
        }
        List<HistoryEntry> entries = new ArrayList<>(past.size);
        for (Entry entry = past.oldest; entry != null; entry = entry.next) {
            entries.add(entry.shown());
        }
        return new HistoryBody(name, past.forgotten, entries);
    }
}
