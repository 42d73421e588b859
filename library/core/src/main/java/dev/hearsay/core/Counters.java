package dev.hearsay.core;

/**
 * What a node counted since it started. One array, one owner thread; a driver reads it on that thread.
 *
 * @see Counter
 */
public final class Counters {
    private final long[] values = new long[Counter.values().length];

    /** What is counted, and what a growing number means. */
    public enum Counter {
        /** Protocol periods in which a member was probed. */
        PROBES,
        /** Members probed out of turn, because there was reason to doubt that they are alive. */
        VERIFICATIONS,
        /** Probes out of turn that were dropped, because too many were in flight. */
        VERIFICATIONS_DROPPED,
        /** Probes without any answer: each raised a suspicion, or confirmed one. */
        PROBES_FAILED,
        /** Probes that were answered: directly, through a helper or over a stream. */
        PROBES_ANSWERED,
        /** Probes whose ping did not leave this machine: others were asked at once. */
        PINGS_UNSENT,
        /** Pauses of this node: it ran late by half a probe timeout or more. */
        LOCAL_PAUSES,
        /** Accusations that were withheld because this node had paused itself. */
        ACCUSATIONS_WITHHELD,
        /**
         * Pings of other members that came in packets: about one each protocol period. If none come, others do not
         * reach this node.
         */
        PINGS_RECEIVED,
        /** Pings that came over streams: a packet to this node, or its answer, got lost. */
        STREAM_PINGS_RECEIVED,
        /** Acks and nacks that came in packets. */
        ACKS_RECEIVED,
        /** Acks and nacks that came too late or were never asked for. */
        ACKS_STALE,
        /** Pings that named somebody else: another process sits at an address we used to have. */
        PINGS_MISDIRECTED,
        /** Requests to ping on somebody's behalf that were dropped because too many were in flight. */
        RELAYS_DROPPED,
        /** Requests to ping that were refused: the target is no member, has another address, or is the requester. */
        RELAYS_REFUSED,
        /** Answers not sent because they would have been longer than the unauthenticated packet they answer. */
        ANSWERS_WITHHELD,
        /** Answers not sent because they were to go to an address that is not allowed. */
        ANSWERS_REFUSED,
        /** Suspicions of this node that it refuted. */
        REFUTATIONS,
        /** Accusations that were ignored, because the accuser is gone itself or has mostly been wrong. */
        ACCUSATIONS_IGNORED,
        /** Members that were damped: treated as failed because they kept failing and coming back. */
        MEMBERS_DAMPED,
        /** News that was already known or out of date. */
        NEWS_STALE,
        /** News of members with impossible or {@linkplain Versions#compatible incompatible} versions, ignored. */
        VERSIONS_REJECTED,
        /** Claims to a name from another address while its holder is alive. */
        NAME_CONFLICTS,
        /** Claims to be alive that the admission rules or the application refused. */
        ADMISSIONS_REFUSED,
        /** Joins whose members the application refused to merge with ours. */
        MERGES_REFUSED,
        /** New members that were ignored because the table is full of live ones. */
        MEMBERS_REJECTED,
        /** Members that had failed or left and were forgotten early, because the table was full and a new one came. */
        MEMBERS_DISPLACED,
        /** Updates that reached their transmit limit. */
        UPDATES_SPREAD,
        /** Intents and user messages dropped from the full broadcast queue, those sent most often first. */
        UPDATES_DROPPED,
        /** Guard streams, opened here or by others, that broke: each was a reason to probe the member at once. */
        GUARDS_BROKEN,
        /** Guard streams that this node failed to open. */
        GUARDS_FAILED,
        /** Guard streams that broke and led to no probe, because too many had broken in the same protocol period. */
        GUARD_LOOKS_DROPPED,
        /** Guard streams of others that were refused: too many, or in the name of a process that is gone. */
        WARDS_REFUSED,
        /** Push/pull exchanges that this node completed, either role. */
        PUSH_PULLS,
        /** Push/pull exchanges that found no difference, so that no member record was sent. */
        PUSH_PULLS_EQUAL,
        /** Push/pull exchanges that this node began and that failed. */
        PUSH_PULLS_FAILED,
        /** Stream messages that did not fit the exchange they came in. */
        STREAMS_UNEXPECTED,
        /** User messages and states of a kind this version does not know, or of another layer above. */
        USER_MESSAGES_UNKNOWN,
        /** Extension frames of a version or kind this version does not know: a newer node is in the cluster. */
        EXTENSIONS_UNKNOWN,
        /** Intents about members not known yet that were dropped because too many were waiting. */
        INTENTS_DROPPED,
        /** Lamport times too far ahead to be true, ignored with the message that carried them. */
        TIMES_REJECTED,
        /** User events heard for the first time, this node's own included. */
        USER_EVENTS,
        /** User events that came again: gossip repeats. */
        USER_EVENTS_REPEATED,
        /** User events that were too old to tell whether they are new. */
        USER_EVENTS_STALE,
        /** This node's user events beyond its budget for mail. Only gossip has carried them, so members may have missed them. */
        USER_EVENTS_OVER_BUDGET,
        /** Queries heard for the first time, this node's own included. */
        QUERIES,
        /** Queries that came again. */
        QUERIES_REPEATED,
        /** Queries that were older than what is remembered, or too many at the same Lamport time. */
        QUERIES_STALE,
        /**
         * Queries that were not answered because the reply address belongs to no member, or because too many waited.
         */
        QUERIES_REFUSED,
        /** Answers and acks to queries of this node that came too late, twice, or were never asked for. */
        QUERY_ANSWERS_STALE,
        /** Answers that were passed on to others. */
        QUERY_ANSWERS_RELAYED,
        /**
         * Answers that were not relayed: the recipient is no member, or they were longer than the unauthenticated
         * packet.
         */
        QUERY_RELAYS_REFUSED,
        /** Heartbeats of members: counters that were newer than the one known. */
        HEARTBEATS,
        /** Heartbeat counters of processes that this node does not know or does not judge by heartbeats. */
        HEARTBEATS_UNKNOWN,
        /** Members suspected because their heartbeats stopped. */
        HEARTBEATS_MISSED,
        /** Network coordinates that cannot be true, or came with an impossible round trip. */
        COORDINATES_REJECTED,
        /** Entries of shared state that this node's application has written. */
        STATE_WRITES,
        /** Writes that were refused because too many bytes waited to be pushed. */
        STATE_OVERRUNS,
        /** Entries that came with their content, in packets and streams. Per entry and member the optimum is 1. */
        STATE_COPIES,
        /** Received entries that were new here. */
        STATE_TAKEN,
        /** Entries that this node has requested. */
        STATE_WANTED,
        /** Entries that this node stopped spreading because its queue was full. */
        STATE_HOT_DROPPED,
        /** Comparisons of the shared state with another member that this node has begun. */
        STATE_EXCHANGES,
        /** Comparisons that found no difference. */
        STATE_EXCHANGES_EQUAL,
        /** Comparisons that ended without a valid answer. */
        STATE_EXCHANGES_FAILED,
        /** Bytes of packets and streams about shared state that this node has sent, without the layers around streams. */
        STATE_BYTES_SENT,
        /** Packets and answers that were not sent because the byte budget, this node's or the member's, was used up. */
        STATE_WITHHELD,
        /** Messages about shared state that were refused: the sender is no member, or one side takes no part. */
        STATE_STRANGERS,
        /** Entries that failed a check, and were neither merged nor passed on. */
        STATE_QUARANTINED,
        /** Deletions that were refused because a stored tombstone of 0.1 or 0.2 was only inferred from the age of an entry. */
        STATE_FORGOTTEN,
        /**
         * Comparisons with a member whose clock differs by more than the allowed skew. Neither adopts the other's
         * horizon then.
         */
        STATE_CLOCKS_APART,
        /** Entries of others that were not taken because the table is full. */
        STATE_REFUSED_FULL
    }

    /** Returns the values as they are now. */
    public Counters copy() {
        Counters copy = new Counters();
        System.arraycopy(values, 0, copy.values, 0, values.length);
        return copy;
    }

    /** Adds one. */
    public void count(Counter counter) {
        values[counter.ordinal()]++;
    }

    /** Adds an amount. */
    public void add(Counter counter, int amount) {
        values[counter.ordinal()] += amount;
    }

    /** Returns the value since the node started. */
    public long get(Counter counter) {
        return values[counter.ordinal()];
    }
}
