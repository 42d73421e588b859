package dev.hearsay.examples.learning;

import dev.hearsay.learning.Tensors;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/** Training without gossip, to compare with. A run returns the test accuracy. */
public final class Baselines {
    private Baselines() {}

    /** Trains one member on its own share. */
    public static double alone(Plan plan, int member, Progress progress) {
        Trainer trainer = plan.trainers().get(member);
        for (int step = 1; step <= plan.steps(); step++) {
            trainer.train(step - 1);
            trainer.report(member, step, progress);
        }
        return trainer.testAccuracy();
    }

    /** Trains with a server that gives all members the mean of all models after each step, weighted by samples (FedAvg). */
    public static double server(Plan plan, Progress progress) {
        List<Trainer> trainers = plan.trainers();
        for (int step = 0; step < plan.steps(); step++) {
            double[] samples = new double[trainers.size()];
            for (int member = 0; member < samples.length; member++) {
                samples[member] = trainers.get(member).train(step);
            }
            double total = Arrays.stream(samples).sum();
            List<Tensors> models =
                    trainers.stream().map(trainer -> trainer.network.save()).toList();
            Tensors mean = scaledSum(models, member -> samples[member] / total);
            trainers.forEach(trainer -> trainer.network.load(mean));
            trainers.get(0).report(0, step + 1, progress);
        }
        return trainers.get(0).testAccuracy();
    }

    /** Returns the sum of the models, each multiplied by the factor of its index. */
    public static Tensors scaledSum(List<Tensors> models, IntToDoubleFunction factors) {
        Tensors first = models.get(0);
        Tensors.Builder result = Tensors.builder();
        for (String name : first.names()) {
            float[] sum = new float[first.floats(name).length];
            for (int model = 0; model < models.size(); model++) {
                float factor = (float) factors.applyAsDouble(model);
                float[] values = models.get(model).floats(name);
                for (int i = 0; i < sum.length; i++) {
                    sum[i] += factor * values[i];
                }
            }
            result.put(name, sum, first.shape(name));
        }
        return result.build();
    }
}
