package dev.hearsay.node.runtime;

import java.util.Locale;

/** What can be wrong with a member, the gravest first. The names are public: docs/reference/conditions.md describes each. */
public enum ConditionKind {
    BROKEN,
    KEY_REFUSED,
    JOIN_REFUSED,
    CUT_OFF,
    POOL_SPLIT,
    BOUND_TO_LOOPBACK,
    ADDRESS_LOST,
    UNREACHABLE,
    NO_UDP,
    UDP_UNANSWERED,
    SOCKETS_FAILING,
    OFTEN_SUSPECTED,
    WRITES_UNREPLICATED,
    STORE_MISSING,
    STORE_FAILING,
    STORE_DAMAGED,
    STATE_FULL,
    STATE_NEARLY_FULL,
    FETCH_FAILING,
    CLOCK_OFF,
    NO_MAJORITY,
    LEASE_LOST,
    CLAIM_STALLED,
    VOTERS_DIFFER,
    ACQUIRE_FAILING,
    RELEASE_FAILED,
    PARTITION_BACKLOG,
    JOB_INCOMPLETE,
    CALLBACK_FAILED,
    MESSAGES_MISSED,
    VALUES_UNREADABLE,
    SEED_SOURCE_FAILING,
    NAME_CONFLICT,
    KEY_MISMATCH,
    LABEL_MISMATCH,
    TRANSPORT_MISMATCH,
    TLS_REFUSED,
    TLS_EXPIRING,
    TLS_FILES_UNUSABLE,
    TLS_OPTIONAL,
    HTTPS_EXPIRING,
    HTTPS_FILES_UNUSABLE,
    TOKENS_UNUSABLE,
    FOREIGN_CLUSTER,
    SOURCE_NOT_ALLOWED,
    DATACENTERS_MIXED,
    DATACENTER_UNANNOUNCED,
    ZONE_UNKNOWN,
    KEYS_NOT_KEPT,
    STORE_EXPOSED,
    FILES_EXPOSED,
    RPC_OPEN,
    RELOAD_FAILED,
    RESTART_NEEDED;

    /** Returns the name that users see. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
