package dev.hearsay.node.state;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.Codec;
import dev.hearsay.api.Condition;
import dev.hearsay.api.State.SharedMap;
import dev.hearsay.core.Config;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.ClusterFacade;
import dev.hearsay.seeds.Seeded;
import dev.hearsay.sim.Network;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.StoreCopy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;

/** Which state files are old, and what happens to their keys. Tombstones stay for nine minutes here. */
@Tag("slow")
class OldStateFileTest {
    private static final Duration LONG = ofMinutes(12);

    /** Each story begins with five members that have the keys "kept" and "former". */
    @SuppressWarnings({"ImmutableEnumChecker", "FutureReturnValueIgnored"}) // The keys at the end show what has failed.
    enum Story {
        ONE_OLD_FILE(
                Set.of("kept"),
                List.of(4),
                pool -> deleteWhileOff(pool, LONG, 4).restart(4)),
        SHORT_ABSENCE(
                Set.of("kept"),
                List.of(),
                pool -> deleteWhileOff(pool, ofMinutes(5), 4).restart(4)),
        TWO_OLD_FILES_AT_ONCE(Set.of("kept"), List.of(3, 4), pool -> {
            deleteWhileOff(pool, LONG, 3, 4).restart(3);
            pool.restart(4);
        }),
        TWO_OLD_FILES_THAT_MEET_FIRST(Set.of("kept"), List.of(3, 4), pool -> {
            deleteWhileOff(pool, LONG, 3, 4).isolate(3, 4).restart(3);
            pool.restart(4).join("n3");
            pool.run(ofSeconds(30)).heal();
        }),
        OWN_LAST_WRITE(Set.of("kept"), List.of(4), pool -> {
            pool.run(ofMinutes(5)).await(keys(pool, 4).put("former", "again"), ofSeconds(1));
            deleteWhileOff(pool.run(ofMinutes(1)), LONG, 4).restart(4);
        }),
        /** The file looks the same as after a write that has reached nobody. */
        OWN_WRITE_JUST_BEFORE_THE_CRASH(Set.of("kept", "former"), List.of(), pool -> {
            pool.run(ofMinutes(5)).await(keys(pool, 4).put("former", "again"), ofSeconds(1));
            deleteWhileOff(pool.run(ofSeconds(1)), LONG, 4).restart(4);
        }),
        RESTARTED_AT_THE_END_OF_A_SPLIT(Set.of("kept", "early", "late"), List.of(4), pool -> {
            putAlone(pool.run(ofMinutes(1)).isolate(4), 4, "early");
            putAlone(deleteWhileOff(pool, LONG), 4, "late");
            restart(off(pool, 4), 4).run(ofMinutes(1)).heal();
        }),
        OLD_FILE_FILLS_NEWCOMERS_FIRST(Set.of("kept", "unshared", "after"), List.of(1, 2, 3, 4), pool -> {
            putAlone(pool.run(ofMinutes(1)).isolate(2), 2, "unshared");
            off(deleteWhileOff(pool, LONG, 2).heal(), 0, 1, 3, 4);
            restart(empty(pool, 1, 3, 4), 2, 1, 3, 4).run(ofMinutes(1));
            pool.await(keys(pool, 1).put("after", ""), ofSeconds(1));
            pool.restart(0);
        }),
        OLD_FILES_RUN_FOR_HOURS_FIRST(Set.of("kept"), List.of(1, 2, 3, 4), pool -> {
            empty(off(deleteWhileOff(pool, LONG, 1, 2), 0, 3, 4), 3, 4);
            restart(pool, 1, 2, 3, 4).run(Duration.ofHours(2)).restart(0);
        }),
        OLD_FILES_RESTART_AMONG_THEMSELVES(Set.of("kept"), List.of(1, 2, 3, 4), pool -> {
            empty(off(deleteWhileOff(pool, LONG, 1, 2), 0, 3, 4), 3, 4);
            restart(pool, 1, 2, 3, 4).run(ofMinutes(2));
            restart(off(pool, 1, 2, 3, 4), 1, 2, 3, 4).run(ofMinutes(2)).restart(0);
        }),
        OLD_FILE_MEETS_AN_EMPTY_CLUSTER_FIRST(Set.of("kept", "after"), List.of(1, 2, 3, 4), pool -> {
            empty(off(deleteWhileOff(pool, LONG, 4), 0, 1, 2, 3), 1, 2, 3);
            restart(pool, 1, 2, 3).run(ofMinutes(1)).await(keys(pool, 1).put("after", ""), ofSeconds(1));
            restart(pool, 4).run(ofMinutes(3)).restart(0);
        }),
        /** The file is the last copy. */
        CLUSTER_IS_LOST_BEFORE_THE_COMPARISON(Set.of("kept", "former"), List.of(), pool -> {
            deleteWhileOff(pool, LONG, 4)
                    .network(Network.fixed(Duration.ofMillis(50)))
                    .restart(4);
            pool.await(() -> pool.cluster(4).members().size() > 1, ofSeconds(10));
            restart(empty(off(pool, 0, 1, 2, 3), 0, 1, 2, 3), 0, 1, 2, 3);
        }),
        ONLY_FILE_FILLS_A_NEWCOMER_FIRST(Set.of("kept", "former"), List.of(), pool -> {
            empty(off(pool.run(ofMinutes(1)), 0, 1, 2, 3, 4), 0, 1, 2, 3);
            collect(restart(pool, 0, 1, 2)).isolate(3, 4).restart(4);
            pool.restart(3).join("n4");
            pool.run(ofMinutes(2)).heal();
        }),
        CLUSTER_RESTARTED_SINCE(Set.of("kept"), List.of(4), pool -> {
            deleteWhileOff(pool, LONG, 4);
            restart(off(pool, 0, 1, 2, 3), 0, 1, 2, 3).run(ofSeconds(30)).restart(4);
        }),
        TOO_MANY_DELETIONS_TO_COMPARE(Set.of("kept"), List.of(4), pool -> {
            IntStream.range(0, 5000).forEach(i -> keys(pool, 0).put("k" + i, ""));
            off(pool.run(ofSeconds(40)), 4).run(ofSeconds(1));
            IntStream.range(0, 5000).forEach(i -> keys(pool, 0).remove("k" + i));
            deleteWhileOff(pool, LONG).restart(4);
        }),
        WRITTEN_WHILE_CUT_OFF(Set.of("kept", "unshared"), List.of(4), pool -> {
            putAlone(pool.isolate(4).run(ofMinutes(3)), 4, "unshared");
            deleteWhileOff(pool, LONG, 4).heal().restart(4);
        }),
        WHOLE_CLUSTER_WAS_OFF(Set.of("kept", "former"), List.of(), pool -> {
            restart(off(pool, 0, 1, 2, 3, 4).run(Duration.ofDays(30)), 0, 1, 2, 3);
            collect(pool).restart(4);
        }),
        LATE_MEMBER_WITH_THE_ONLY_FILE(Set.of("kept", "former"), List.of(), pool -> {
            empty(off(pool, 0, 1, 2, 3, 4), 0, 1, 2, 3);
            collect(restart(pool, 0, 1, 2, 3)).restart(4);
        }),
        TASK_BOARD(
                Set.of("kept", "former"),
                List.of(),
                pool -> ((ClusterFacade) deleteWhileOff(pool, LONG, 4).restart(4))
                        .feature(NodeSharedState.class)
                        .mergeWithAnyCluster());

        final Set<String> keys;
        final List<Integer> settingAside;
        final Consumer<SimulatedClusters> events;

        Story(Set<String> keys, List<Integer> settingAside, Consumer<SimulatedClusters> events) {
            this.keys = keys;
            this.settingAside = settingAside;
            this.events = events;
        }
    }

    @Seeded(2)
    void aFileRevivesNoKeyAndLosesNoneThatItsClusterNeverHad(long seed) {
        for (Story story : Story.values()) {
            check(story, seed);
        }
    }

    private static void check(Story story, long seed) {
        try (SimulatedClusters pool = SimulatedClusters.of(5)
                .seed(seed)
                .config(Config.lan().toBuilder().reapFailedAfter(ofSeconds(60)).build())
                .state(StateConfig.DEFAULTS.with(
                        state -> state.graceNanos = ofSeconds(60).toNanos()))
                .seeds(0, 1, 2)
                .durable()
                .start()) {
            pool.run(ofSeconds(10));
            pool.await(keys(pool, 0).put("kept", ""), ofSeconds(1));
            pool.await(keys(pool, 0).put("former", ""), ofSeconds(1));

            story.events.accept(pool.run(ofSeconds(10)));
            pool.run(ofMinutes(1));

            for (int i = 0; i < pool.size(); i++) {
                assertTrue(pool.cluster(i).ready().isDone(), story + " at n" + i);
                assertEquals(story.keys, keys(pool, i).all().keySet(), story + " at n" + i);
            }
            assertEquals(
                    story.settingAside,
                    IntStream.range(0, pool.size())
                            .filter(i -> pool.cluster(i).conditions().current().stream()
                                    .map(Condition::name)
                                    .anyMatch("entries_set_aside"::equals))
                            .boxed()
                            .toList(),
                    story.name());
        }
    }

    private static SharedMap<String> keys(SimulatedClusters pool, int member) {
        return pool.cluster(member).state().confirmedBy(0).map("keys", Codec.TEXT);
    }

    /** The write reaches the member's file, but does not complete. */
    private static void putAlone(SimulatedClusters pool, int member, String key) {
        var _ = keys(pool, member).put(key, "");
        pool.await(() -> pool.hasSaved(member, "keys", key), ofSeconds(1));
    }

    private static SimulatedClusters off(SimulatedClusters pool, int... members) {
        IntStream.of(members).forEach(pool::powerOff);
        return pool;
    }

    private static SimulatedClusters empty(SimulatedClusters pool, int... members) {
        IntStream.of(members).forEach(i -> pool.restoreStore(i, StoreCopy.EMPTY));
        return pool;
    }

    private static SimulatedClusters restart(SimulatedClusters pool, int... members) {
        IntStream.of(members).forEach(pool::restart);
        return pool;
    }

    private static SimulatedClusters deleteWhileOff(SimulatedClusters pool, Duration time, int... members) {
        off(pool, members).run(ofSeconds(30)).await(keys(pool, 0).remove("former"), ofSeconds(10));
        return pool.run(time);
    }

    /** Lets the running members drop a tombstone. */
    private static SimulatedClusters collect(SimulatedClusters pool) {
        pool.run(ofSeconds(30)).await(keys(pool, 0).put("other", ""), ofSeconds(1));
        pool.await(keys(pool, 0).remove("other"), ofSeconds(1));
        return pool.run(LONG);
    }
}
