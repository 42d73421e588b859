package dev.hearsay.examples.learning;

import dev.hearsay.learning.Tensors;
import java.util.List;

/** Training without gossip, to compare with. Each method returns the test accuracy. */
public final class Baselines {
    private Baselines() {}

    /** Trains one member on its own share. With a plan of one member, that is central training. */
    public static double alone(Plan plan, int member, Progress progress) {
        Trainer trainer = plan.trainers().get(member);
        for (int step = 1; step <= plan.steps(); step++) {
            trainer.train(step - 1);
            if (step % Plan.STEPS_PER_EPOCH == 0 && progress != Progress.NONE) {
                progress.onEpoch(member, step / Plan.STEPS_PER_EPOCH, trainer.testAccuracy());
            }
        }
        return trainer.testAccuracy();
    }

    /** Trains with a server that gives all members the mean of all models after each step (FedAvg). */
    public static double server(Plan plan) {
        List<Trainer> trainers = plan.trainers();
        for (int step = 0; step < plan.steps(); step++) {
            for (Trainer trainer : trainers) {
                trainer.train(step);
            }
            List<Tensors> models =
                    trainers.stream().map(trainer -> trainer.network.save()).toList();
            Tensors mean = scaledSum(models, 1f / models.size());
            trainers.forEach(trainer -> trainer.network.load(mean));
        }
        return trainers.get(0).testAccuracy();
    }

    static Tensors scaledSum(List<Tensors> models, float factor) {
        Tensors first = models.get(0);
        Tensors.Builder result = Tensors.builder();
        for (String name : first.names()) {
            float[] sum = new float[first.floats(name).length];
            for (Tensors model : models) {
                float[] values = model.floats(name);
                for (int i = 0; i < sum.length; i++) {
                    sum[i] += factor * values[i];
                }
            }
            result.put(name, sum, first.shape(name));
        }
        return result.build();
    }
}
