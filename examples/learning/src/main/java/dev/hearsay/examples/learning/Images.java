package dev.hearsay.examples.learning;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.zip.GZIPInputStream;

/** Labelled images of 28 by 28 grey pixels in ten classes, to train on and to test with. */
public record Images(List<Image> training, List<Image> test) {
    /** Where Debian's package dataset-fashion-mnist puts its files. */
    public static final Path FASHION_MNIST = Path.of("/usr/share/datasets/fashion-mnist");

    static final int PIXELS = 28 * 28;
    static final int CLASSES = 10;

    private static final int IDX_IMAGES = 0x803;
    private static final int IDX_LABELS = 0x801;

    /** One image. */
    public static final class Image {
        final byte[] pixels;
        final int label;

        Image(byte[] pixels, int label) {
            this.pixels = pixels;
            this.label = label;
        }
    }

    /** Returns whether the folder has Fashion-MNIST. */
    public static boolean areIn(Path folder) {
        return Files.exists(folder.resolve("train-images-idx3-ubyte.gz"));
    }

    /** Reads the four files of Fashion-MNIST. */
    public static Images read(Path folder) throws IOException {
        return new Images(read(folder, "train"), read(folder, "t10k"));
    }

    private static List<Image> read(Path folder, String part) throws IOException {
        try (DataInputStream pixels = open(folder.resolve(part + "-images-idx3-ubyte.gz"));
                DataInputStream labels = open(folder.resolve(part + "-labels-idx1-ubyte.gz"))) {
            boolean isIdx = pixels.readInt() == IDX_IMAGES && labels.readInt() == IDX_LABELS;
            int count = labels.readInt();
            if (!isIdx || pixels.readInt() != count || pixels.readInt() * pixels.readInt() != PIXELS) {
                throw new IOException(folder + " does not have Fashion-MNIST's files");
            }
            List<Image> images = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                byte[] image = new byte[PIXELS];
                pixels.readFully(image);
                images.add(new Image(image, labels.readUnsignedByte()));
            }
            return images;
        }
    }

    private static DataInputStream open(Path file) throws IOException {
        return new DataInputStream(new BufferedInputStream(new GZIPInputStream(Files.newInputStream(file), 1 << 16)));
    }

    /** Generates images for machines without the data. Each class has a random pattern, of which an image shows a little among noise. */
    public static Images generate(int training, int test) {
        Random random = new Random(1);
        int[][] patterns = new int[CLASSES][];
        for (int label = 0; label < CLASSES; label++) {
            patterns[label] = random.ints(60, 0, PIXELS).toArray();
        }
        List<Image> images = new ArrayList<>();
        for (int i = 0; i < training + test; i++) {
            byte[] pixels = new byte[PIXELS];
            int[] pattern = patterns[i % CLASSES];
            for (int dot = 0; dot < 60; dot++) {
                pixels[dot < 14 ? pattern[random.nextInt(pattern.length)] : random.nextInt(PIXELS)] = (byte) 255;
            }
            images.add(new Image(pixels, i % CLASSES));
        }
        return new Images(images.subList(0, training), images.subList(training, images.size()));
    }
}
