package dev.hearsay.examples.learning;

import dev.hearsay.examples.learning.Images.Image;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** One member's network and images. */
final class Trainer {
    private static final int BATCH = 30;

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

    /** Trains on the next part of the images, and returns their number. */
    int train(int step) {
        int count = images.size() / plan.stepsPerEpoch();
        if (position == 0) {
            Collections.shuffle(images, random);
        }
        float rate = plan.schedule().firstRate() * (plan.steps() - step) / plan.steps();
        for (int done = 0; done < count; done += BATCH) {
            network.train(images.subList(position + done, position + Math.min(done + BATCH, count)), rate);
        }
        position = (position + count) % (count * plan.stepsPerEpoch());
        return count;
    }

    /** Tells the accuracy if so many steps end an epoch. */
    @SuppressWarnings("ReferenceEquality")
    void report(int member, int steps, Progress progress) {
        if (steps % plan.stepsPerEpoch() == 0 && progress != Progress.NONE) {
            progress.onEpoch(member, steps / plan.stepsPerEpoch(), testAccuracy());
        }
    }

    double testAccuracy() {
        return network.accuracy(plan.images().test());
    }
}
