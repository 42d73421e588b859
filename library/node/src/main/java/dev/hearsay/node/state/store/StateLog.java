package dev.hearsay.node.state.store;

import dev.hearsay.core.Event;
import dev.hearsay.core.state.Entry;
import dev.hearsay.core.state.EntryId;
import dev.hearsay.core.state.SharedState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.core.state.StateKind;
import dev.hearsay.core.state.StateVitals;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.runtime.LogLimit;
import dev.hearsay.node.state.view.KeyText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Warns of whatever puts shared state at risk. Runs on the node's loop. */
public final class StateLog {
    private static final Logger log = LoggerFactory.getLogger(StateLog.class);

    /** Entries named in one warning. The debug level names all. */
    private static final int NAMED = 20;

    /** The shares of a limit at which the warning begins and ends. They differ, so that it does not flap. */
    private static final double NEARLY_FULL = 0.8;

    private static final double ROOMY = 0.75;

    /** The largest collections are looked for again when the state's share of its limit has changed by so much. */
    private static final double SURVEY_STEP = 0.05;

    /** A sample of this size gives their shares to about a percent, without stalling the loop. */
    private static final int SAMPLE = 8192;

    /** Values expire and are deleted while the size stays the same, so a survey is also repeated after this time. */
    private static final long SURVEY_NANOS = 60_000_000_000L;

    private static final String RAISE_LIMITS =
            "clear the collections that are not needed, or raise maxEntries (state_max_entries), maxBytes (state_max_bytes) or the heap on all members";

    private final String node;
    private final StateConfig config;
    private final ConditionList conditions;
    private final LogLimit cutLines = new LogLimit();
    private final LogLimit quarantineLines = new LogLimit();

    private final List<Entry> returned = new ArrayList<>();
    private boolean nearlyFull;
    private double surveyedShare;
    private long surveyedAt;
    private String largest = "";

    public StateLog(String node, StateConfig config, ConditionList conditions) {
        this.conditions = conditions;
        this.node = node;
        this.config = config;
    }

    /** Logs an event, and returns whether it is one of those that only the log needs. */
    @SuppressWarnings("IfChainToSwitch") // A switch would generate a class, and load those of all cases, at each start.
    public boolean on(Event event, long now) {
        if (event instanceof Event.StateReturned back) {
            returned.add(back.entry());
        } else if (event instanceof Event.StateFull full) {
            conditions.observe(
                    ConditionKind.STATE_FULL,
                    "has no room for " + name(full.entry()) + ", and refuses it. " + limits(),
                    RAISE_LIMITS);
        } else if (event instanceof Event.StateTombstonesCut cut) {
            if (cutLines.pass(now)) {
                log.warn(
                        "member '{}' drops tombstones after {} minutes, because the shared state is nearly full here or at another member. If a member stops responding, writes can soon be refused: raise maxEntries, maxBytes or the heap{}",
                        node,
                        Duration.ofMillis(cut.ageMillis()).toMinutes(),
                        cutLines.takeHeldBack());
            }
        } else if (event instanceof Event.StateQuarantined quarantined) {
            if (quarantineLines.pass(now)) {
                log.warn(
                        "member '{}' has an entry of shared state that {}: {}; it is not used{}",
                        node,
                        quarantined.what().reason().text(),
                        collection(quarantined.what().entry().id()),
                        quarantineLines.takeHeldBack());
            }
        } else if (event instanceof Event.StateFetchFailed failed) {
            conditions.observe(
                    ConditionKind.FETCH_FAILING,
                    "has failed " + failed.times() + " times in a row to fetch shared state, last from '"
                            + failed.member() + "' (" + failed.failure().name().toLowerCase(Locale.ROOT)
                            + "). It keeps trying",
                    "check that TCP gets through, and that the path's MTU is not below that of the network interface");
        } else {
            return false;
        }
        return true;
    }

    void refusedFromStore(int refused, int stored) {
        log.warn(
                "member '{}' does not use {} of the {} entries of its state store: they do not match their checksums, or break a rule of their type",
                node,
                refused,
                stored);
    }

    /** Warns when the state comes near a limit. */
    public void onSize(SharedState state, long now) {
        StateVitals size = state.vitals();
        double ofEntries = (double) size.entries() / config.maxEntries();
        double ofBytes = (double) size.bytes() / config.maxBytes();
        double share = Math.max(ofEntries, ofBytes);
        boolean outdated = Math.abs(share - surveyedShare) >= SURVEY_STEP || now - surveyedAt >= SURVEY_NANOS;
        if (share >= NEARLY_FULL && (!nearlyFull || outdated)) {
            nearlyFull = true;
            surveyedShare = share;
            surveyedAt = now;
            StateUsage usage = new StateUsage(
                    state.sample(SAMPLE), ofBytes > ofEntries, state.wallMillis(now), state.runningReplicas());
            largest = ". " + usage.describe();
            conditions.raise(
                    ConditionKind.STATE_NEARLY_FULL,
                    "its shared state has reached 80 % of a limit, tombstones included. " + limits(),
                    RAISE_LIMITS);
        } else if (nearlyFull && share < ROOMY) {
            nearlyFull = false;
            largest = "";
            conditions.clear(ConditionKind.STATE_NEARLY_FULL);
        }
    }

    private String limits() {
        return "It holds at most " + config.maxEntries() + " entries and " + config.maxBytes() + " bytes" + largest;
    }

    static String collection(EntryId id) {
        return StateKind.text(id.kind()) + " '" + id.collection() + "'";
    }

    /** Reports the entries that have returned in this turn. */
    public void endTurn() {
        if (!returned.isEmpty()) {
            conditions.raiseUntilSeen(
                    ConditionKind.ENTRIES_RETURNED,
                    "has received " + returned.size()
                            + " entries that are older than its tombstones, from a member that was away for long. Any that were deleted meanwhile are back: "
                            + names(returned),
                    "delete the unwanted entries again");
            returned.clear();
        }
    }

    /** Reports that entries were dropped, and where they can be found. */
    public void setAside(List<Entry> entries, String reason, String where) {
        conditions.raiseUntilSeen(
                ConditionKind.ENTRIES_SET_ASIDE,
                "drops " + entries.size() + " entries of shared state (" + reason + "): " + names(entries) + ". "
                        + where,
                "import the backup if you need these entries, and then delete it");
    }

    private String names(List<Entry> entries) {
        String first = entries.stream().limit(NAMED).map(StateLog::name).collect(Collectors.joining(", "));
        if (entries.size() <= NAMED) {
            return first;
        }
        entries.subList(NAMED, entries.size()).forEach(entry -> log.debug("member '{}': also {}", node, name(entry)));
        return first + ", and " + (entries.size() - NAMED) + " more that the debug level names";
    }

    private static String name(Entry entry) {
        EntryId id = entry.id();
        String collection = collection(id);
        return id.key().length() == 0 ? collection : "'" + KeyText.text(id.key()) + "' in " + collection;
    }
}
