package dev.hearsay.examples.learning;

import dev.hearsay.examples.learning.Images.Image;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/** How the images are divided among the members. */
public enum Shares {
    /** Equally many random images. */
    EVEN,
    /** Equally many images, of two random classes if there are at least five members. */
    TWO_CLASSES,
    /** The classes are dealt out in turn, so each belongs to one member. */
    OWN_CLASSES,
    /** Each of five members has six of the ten classes. Any three members have all. */
    SIX_CLASSES,
    /** The first member has twelve times as many random images as each other. */
    ONE_LARGE;

    private static final int LARGE = 12;

    List<List<Image>> divide(List<Image> images, int members, Random random) {
        List<Image> all = new ArrayList<>(images);
        Collections.shuffle(all, random);
        if (this == TWO_CLASSES) {
            all.sort(Comparator.comparingInt(image -> image.label));
        }
        if (this == EVEN || this == TWO_CLASSES) {
            all = shuffleRuns(all, 2 * members, random);
        }
        List<List<Image>> shares = new ArrayList<>();
        for (int member = 0; member < members; member++) {
            shares.add(new ArrayList<>());
        }
        for (int i = 0; i < all.size(); i++) {
            int owner = switch (this) {
                case EVEN, TWO_CLASSES -> i / (all.size() / members);
                case OWN_CLASSES -> all.get(i).label % members;
                case SIX_CLASSES -> (all.get(i).label + i % 3) % members;
                case ONE_LARGE -> Math.max(0, i % (LARGE + members - 1) - LARGE + 1);
            };
            shares.get(owner).add(all.get(i));
        }
        return shares;
    }

    private static List<Image> shuffleRuns(List<Image> all, int count, Random random) {
        int size = all.size() / count;
        List<List<Image>> runs = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            runs.add(all.subList(i * size, (i + 1) * size));
        }
        Collections.shuffle(runs, random);
        return runs.stream().flatMap(List::stream).toList();
    }
}
