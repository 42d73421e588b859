package dev.hearsay.learning;

/**
 * The mean of a member's posts, in which later ones count more (polynomial-decay averaging). Not thread-safe.
 *
 * <p>With uneven data, the pool's model leans towards whoever trains hardest at the moment, and in the end towards whoever finishes last.
 * The mean reaches back to when all still trained. It is kept in F32, because 16 bits would round its small steps away.
 */
final class RunningMean {
    /** The last third of the samples has nine tenths of the weight. Chosen by trial on Fashion-MNIST. */
    private static final double RECENCY = 6;

    private final float[][] blocks;
    private double samples;

    RunningMean(Layout layout) {
        blocks = new float[layout.blocks()][layout.newBuffer().length];
    }

    /** Adds a model that has been trained on at least one more sample. */
    void add(LocalModel.Checked model, long newSamples) {
        samples += newSamples;
        float share = (float) Math.min(1, RECENCY * newSamples / samples);
        float[] values = model.layout().newBuffer();
        for (int block = 0; block < blocks.length; block++) {
            float[] mean = blocks[block];
            int count = model.layout().read(model.tensors().file, block, values);
            for (int i = 0; i < count; i++) {
                float next = mean[i] + share * (values[i] - mean[i]);
                mean[i] = Float.isFinite(next) ? next : values[i];
            }
        }
    }

    /** Returns the model with the mean in place of its floating-point values. */
    LocalModel.Checked applyTo(LocalModel.Checked model) {
        byte[] file = model.tensors().toBytes();
        for (int block = 0; block < blocks.length; block++) {
            model.layout().write(blocks[block], block, file);
        }
        return LocalModel.Checked.of(new Tensors(file, model.tensors().header));
    }
}
