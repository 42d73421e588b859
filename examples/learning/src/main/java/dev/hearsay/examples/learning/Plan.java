package dev.hearsay.examples.learning;

import dev.hearsay.examples.learning.Images.Image;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * Who trains on what, and for how long. An epoch has ten steps, and members average after each.
 *
 * @param skewed whether each member gets at most two classes, instead of a random share
 * @param seed decides the shares, the first weights and the order of images
 */
public record Plan(Images images, int members, int epochs, boolean skewed, long seed) {
    static final int STEPS_PER_EPOCH = 10;

    int steps() {
        return epochs * STEPS_PER_EPOCH;
    }

    /** Returns a trainer for each member. They have equally many images, and the same first weights. */
    List<Trainer> trainers() {
        Random random = new Random(seed);
        List<Image> all = new ArrayList<>(images.training());
        Collections.shuffle(all, random);
        if (skewed) {
            all.sort(Comparator.comparingInt(image -> image.label));
        }
        int size = all.size() / (2 * members);
        List<List<Image>> halves = new ArrayList<>();
        for (int i = 0; i < 2 * members; i++) {
            halves.add(all.subList(i * size, (i + 1) * size));
        }
        Collections.shuffle(halves, random);
        List<Trainer> trainers = new ArrayList<>();
        for (int member = 0; member < members; member++) {
            List<Image> share = new ArrayList<>(halves.get(2 * member));
            share.addAll(halves.get(2 * member + 1));
            trainers.add(new Trainer(this, share, new Random(random.nextLong())));
        }
        return trainers;
    }
}
