package dev.hearsay.examples.learning;

import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.util.passthrough.PassthroughNDManager;
import dev.hearsay.learning.Models;
import dev.hearsay.learning.Tensors;
import dev.hearsay.sim.cluster.SimulatedClusters;
import java.util.List;
import org.junit.jupiter.api.Test;

/** DJL needs no adapter. Its arrays live in its own manager without an engine, because an engine downloads native code. */
class DjlTest {
    private final NDManager manager = PassthroughNDManager.INSTANCE;

    @Test
    void djlAndTheJavaTrainerAverageTheirModels() {
        Tensors java = new Network(1).save();
        NDList zeros = new NDList();
        for (String name : java.names()) {
            NDArray array = manager.create(new float[java.floats(name).length], new Shape(java.shape(name)));
            array.setName(name);
            zeros.add(array);
        }
        SimulatedClusters sim = SimulatedClusters.of(2).together().start();
        var trainer = Models.of(sim.cluster(0)).model("m");
        var djl = Models.of(sim.cluster(1)).model("m");
        sim.await(trainer.average(java, 1), ofSeconds(1));
        sim.run(ofSeconds(1));

        Tensors posted = Tensors.read(zeros.encode(NDList.Encoding.SAFETENSORS));
        NDList merged = NDList.decode(
                manager, sim.await(djl.average(posted, 1), ofSeconds(1)).toBytes());

        Tensors mean = Baselines.scaledSum(List.of(java), each -> 0.5f);
        NDList written = NDList.decode(manager, mean.toBytes());
        for (String name : java.names()) {
            assertArrayEquals(java.shape(name), merged.get(name).getShape().getShape());
            assertArrayEquals(mean.floats(name), merged.get(name).toFloatArray(), 0);
            assertArrayEquals(mean.floats(name), written.get(name).toFloatArray(), 0);
        }
        sim.run(ofSeconds(1));
        Tensors back = sim.await(trainer.average(java, 0), ofSeconds(1));
        java.names().forEach(name -> assertArrayEquals(mean.floats(name), back.floats(name), 0));
    }
}
