package dev.hearsay.experiment.survivable;

import dev.hearsay.experiment.Dice;
import java.time.Duration;
import java.util.List;

/**
 * Gives some runs a steady flow of writes, from one replica or from all, around the moment of their fault. Such writes share
 * packets and rounds, which the customers' single writes never do. The {@link Ledger} demands each completed one at every replica.
 */
final class SteadyWrites {
    private static final int PERCENT_OF_RUNS = 25;
    private static final int LEAST_PER_SECOND = 20;
    private static final int MOST_PER_SECOND = 500;

    /** The flow begins this long before the fault, and goes on as long after it. */
    private static final int HALF_MILLIS = 2_000;

    private final World world;
    private final Dice dice;
    private final int perSecond;
    private final boolean fromAll;

    private SteadyWrites(World world, Dice dice) {
        this.world = world;
        this.dice = dice;
        this.perSecond = (int) dice.spread(LEAST_PER_SECOND, MOST_PER_SECOND);
        this.fromAll = dice.chance(50);
    }

    /** Called before the pause of each step. The flow belongs to the fault's step, or without one to the first operation. */
    static void beforeStep(World world, int index) {
        Script script = world.script();
        Dice dice = new Dice(~script.seed());
        if (dice.chance(PERCENT_OF_RUNS) && index == Math.max(1, script.fault().step())) {
            SteadyWrites flow = new SteadyWrites(world, dice);
            int middle = script.steps().get(index).pause() + script.fault().offset();
            Duration begin = Duration.ofMillis(Math.max(0, middle - HALF_MILLIS));
            world.clusters().after(begin, () -> flow.write(flow.perSecond * 2 * HALF_MILLIS / 1_000));
        }
    }

    private void write(int left) {
        List<Application> writers = world.running().stream()
                .filter(each -> each.isServing()
                        && !world.clusters().simulation().node(each.machine()).isPaused())
                .toList();
        if (!writers.isEmpty()) {
            (fromAll ? dice.pick(writers) : writers.getFirst()).writeOne();
        }
        if (left > 1) {
            Duration gap = Duration.ofNanos(1_000L * dice.between(0, 2_000_000 / perSecond));
            world.clusters().after(gap, () -> write(left - 1));
        }
    }
}
