package dev.hearsay.examples.learning;

import java.util.List;
import java.util.Random;

/**
 * Who trains on what, and for how long. Members average after each step.
 *
 * @param seed decides the shares, the first weights and the order of images
 */
public record Plan(Images images, int members, Shares shares, Speeds speeds, Schedule schedule, long seed) {
    /**
     * The steps of each member.
     *
     * @param stepsPerEpoch into how many steps a member divides its images
     * @param firstRate the learning rate falls from this to zero
     */
    public record Schedule(int steps, int stepsPerEpoch, float firstRate) {
        /** Returns epochs of ten steps. */
        public static Schedule ofEpochs(int epochs) {
            return new Schedule(10 * epochs, 10, 0.3f);
        }
    }

    int steps() {
        return schedule.steps;
    }

    int stepsPerEpoch() {
        return schedule.stepsPerEpoch;
    }

    /** Returns a trainer for each member. All have the same first weights. */
    List<Trainer> trainers() {
        Random random = new Random(seed);
        return shares.divide(images.training(), members, random).stream()
                .map(share -> new Trainer(this, share, new Random(random.nextLong())))
                .toList();
    }
}
