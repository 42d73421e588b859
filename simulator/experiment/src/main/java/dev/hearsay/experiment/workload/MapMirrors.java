package dev.hearsay.experiment.workload;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.core.Bytes;
import dev.hearsay.experiment.Dice;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Has every process copy a map through a watcher, floods the watchers, and checks that each copy ends like its map. */
final class MapMirrors {
    static final String MAP = "dense";

    /** A flood comes in one instant, so that any watcher is too slow for it. */
    private static final int FLOOD_WRITES = Cluster.Listener.MAX_PENDING + 500;

    /** A flood moves on to other keys as it goes, so that later writes do not hide a loss. */
    private static final int WRITES_PER_KEY = 200;

    private static final int LARGE_BYTES = 2_000;
    private static final Codec<Bytes> VALUES = Codec.of(Bytes::toArray, Bytes::of);

    private final Stage stage;
    private final Dice dice;
    private final Map<Integer, Map<String, Bytes>> mirrors = new HashMap<>();

    MapMirrors(Stage stage, int floods) {
        this.stage = stage;
        // Its own, so that shrinking can remove the floods without changing the other writes.
        this.dice = new Dice(stage.workUntil().toNanos());
        for (int i = 0; i < floods; i++) {
            stage.after(stage.workUntil().multipliedBy(dice.between(0, 999)).dividedBy(1_000), () -> {
                if (!stage.active().isEmpty()) {
                    flood(dice.pick(stage.active()));
                }
            });
        }
    }

    void started(Instance process) {
        Map<String, Bytes> mirror = new TreeMap<>(map(process).all());
        mirrors.put(process.id(), mirror);
        map(process).watch((key, value) -> mirror.compute(key, (same, old) -> value.orElse(null)));
    }

    private void flood(Instance process) {
        for (int i = 0; i < FLOOD_WRITES; i++) {
            String key = "flood" + i / WRITES_PER_KEY;
            byte[] value = ByteBuffer.allocate(i % 1_000 == 999 ? LARGE_BYTES : Integer.BYTES)
                    .putInt(i)
                    .array();
            var _ = dice.chance(5) ? map(process).remove(key) : map(process).put(key, Bytes.adopt(value));
        }
    }

    void verify() {
        for (Instance process : stage.instances()) {
            stage.checks(Promise.WATCHER_CATCHES_UP);
            if (!map(process).all().equals(mirrors.get(process.id()))) {
                throw stage.violation(process, "its watcher's copy differs from the map");
            }
        }
    }

    private static State.SharedMap<Bytes> map(Instance process) {
        return process.cluster().state().map(MAP, VALUES);
    }
}
