package dev.hearsay.experiment.workload;

/** The promises of tests/README.md that workloads check. */
public enum Promise {
    NO_FALSE_VERDICT(Kind.SAFETY, "a healthy member is not declared failed"),
    MEMBERS_AGREE(Kind.PROGRESS, "running members list each other"),
    EVENTS_GIVE_LIST(Kind.SAFETY, "events give the member list"),
    LEAVE_IS_TRUE(Kind.SAFETY, "only a leaving process is shown so"),
    READY_IS_TRUE(Kind.SAFETY, "a ready member has the pool's state"),
    MEMBER_GETS_READY(Kind.PROGRESS, "a member becomes ready"),
    WRITE_STAYS(Kind.SAFETY, "a write is not lost"),
    DELETION_STAYS(Kind.SAFETY, "a replaced value stays gone"),
    EXPIRY_HOLDS(Kind.SAFETY, "an expired value is not read"),
    REGISTER_KEEPS_VALUE(Kind.SAFETY, "a register has the old or the new value"),
    UPDATE_STAYS(Kind.SAFETY, "an update replaces only what it has read"),
    COUNT_STAYS(Kind.SAFETY, "a count stays until a clear sees it"),
    CLEAR_STAYS(Kind.SAFETY, "a cleared count stays gone"),
    WATCHER_CATCHES_UP(Kind.PROGRESS, "a watcher ends with its map's contents"),
    WRITE_SPREADS(Kind.PROGRESS, "a write reaches all members"),
    LEAVE_HANDS_OFF(Kind.SAFETY, "a leave hands over its writes"),
    CATALOG_FOLLOWS(Kind.SAFETY, "a catalog follows its member list"),
    CATALOGS_AGREE(Kind.PROGRESS, "each catalog has the running instances"),
    CALL_RUNS_ONCE(Kind.SAFETY, "a handler runs at most once"),
    MESSAGES_IN_ORDER(Kind.SAFETY, "messages are handled in order"),
    CALL_ENDS(Kind.SAFETY, "a request ends within its timeout"),
    CALL_SUCCEEDS(Kind.PROGRESS, "a call succeeds"),
    LEAVE_FINISHES_CALLS(Kind.SAFETY, "a leave finishes the accepted calls"),
    TOPIC_IN_ORDER(Kind.SAFETY, "a topic delivers once and in order"),
    GAP_HAS_CAUSE(Kind.SAFETY, "a gap has a cause"),
    TOPIC_DELIVERS(Kind.PROGRESS, "a topic's message arrives within 30 s"),
    TOPIC_COMPLETE(Kind.PROGRESS, "a listener gets each message or a gap"),
    PARTITION_EXCLUSIVE(Kind.SAFETY, "a partition has one holder"),
    STATE_ARRIVES(Kind.SAFETY, "a partition's state arrives"),
    STATE_SURVIVES_SPLIT(Kind.SAFETY, "the older or merged state survives"),
    PARTITION_HELD(Kind.PROGRESS, "each partition gets a holder"),
    LEAVE_RELEASES(Kind.SAFETY, "a leave ends after onRelease"),
    MAP_FOLLOWS(Kind.SAFETY, "a map follows its member list"),
    KEY_CALL_RUNS_ONCE(Kind.SAFETY, "a request to a key runs once, at a holder"),
    KEY_CALL_SUCCEEDS(Kind.PROGRESS, "a request to a key succeeds"),
    ABSENT_OWNER_NAMED(Kind.PROGRESS, "warnings name owners without a handoff"),
    LEASE_EXCLUSIVE(Kind.SAFETY, "a lease has one holder"),
    TOKEN_RISES(Kind.SAFETY, "a lease's token rises"),
    LEASE_HELD(Kind.PROGRESS, "a lease gets a holder"),
    COOLDOWN_HOLDS(Kind.SAFETY, "a started cooldown is seen"),
    CLAIM_EXCLUSIVE(Kind.SAFETY, "a claim has one holder"),
    CLAIM_LISTED(Kind.PROGRESS, "all members list a claim's holder"),
    CACHE_SEES_OWN(Kind.SAFETY, "an invalidation applies at its sender"),
    CACHE_BOUND(Kind.SAFETY, "a cache keeps max-staleness"),
    INVALIDATION_OUTLIVES(Kind.SAFETY, "invalidations outlive their sender"),
    INVALIDATION_SPREADS(Kind.PROGRESS, "invalidations apply everywhere"),
    CACHE_HITS(Kind.PROGRESS, "a calm cache hits");

    /** Whether a promise is checked during faults, or only in a cluster that has settled. */
    enum Kind {
        SAFETY,
        PROGRESS
    }

    final Kind kind;
    final String text;

    Promise(Kind kind, String text) {
        this.kind = kind;
        this.text = text;
    }
}
