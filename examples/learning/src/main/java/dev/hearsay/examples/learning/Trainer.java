package dev.hearsay.examples.learning;

import dev.hearsay.examples.learning.Images.Image;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** One member's network and images. */
final class Trainer {
    private static final int BATCH = 30;

    /** The learning rate falls from this to zero. */
    private static final float FIRST_RATE = 0.3f;

    final Network network;

    private final Plan plan;
    private final List<Image> images;
    private final Random random;
    private int position;

    Trainer(Plan plan, List<Image> images, Random random) {
        this.plan = plan;
        this.images = images;
        this.random = random;
        this.network = new Network(plan.seed());
    }

    /** Trains on the next tenth of the images, and returns their number. */
    int train(int step) {
        int count = images.size() / Plan.STEPS_PER_EPOCH;
        if (position == 0) {
            Collections.shuffle(images, random);
        }
        float rate = FIRST_RATE * (plan.steps() - step) / plan.steps();
        for (int done = 0; done < count; done += BATCH) {
            network.train(images.subList(position + done, position + Math.min(done + BATCH, count)), rate);
        }
        position = (position + count) % (count * Plan.STEPS_PER_EPOCH);
        return count;
    }

    double testAccuracy() {
        return network.accuracy(plan.images().test());
    }
}
