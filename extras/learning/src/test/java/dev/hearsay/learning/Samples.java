package dev.hearsay.learning;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.Cluster;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Files and peers for tests. */
final class Samples {
    private Samples() {}

    /** Returns a file with this header, in which single quotes stand for double ones. */
    static byte[] file(String header, byte[] data) {
        byte[] json = header.replace('\'', '"').getBytes(UTF_8);
        return ByteBuffer.allocate(8 + json.length + data.length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(json.length)
                .put(json)
                .put(data)
                .array();
    }

    static Tensors vector(float... values) {
        return Tensors.builder().put("w", values, values.length).build();
    }

    /** Returns a model of two blocks in which all values are equal, so that any mixture shows. */
    static Tensors constant(float value) {
        float[] values = new float[Layout.BLOCK_VALUES + 100];
        Arrays.fill(values, value);
        return vector(values);
    }

    /** Lets a member offer a model without the checks of {@link SharedModel}, as a faulty program could. */
    static HeldVersions offerUnchecked(Cluster cluster, Tensors tensors) {
        HeldVersions versions = new HeldVersions(() -> 0);
        HeldVersions.Version version =
                new HeldVersions.Version(1, 1, 1, Stage.TRAINING, tensors, new Layout(tensors.header), false);
        versions.post(version);
        cluster.onRequest(Pull.TYPE, request -> versions.answer(request.payload()));
        var _ = Facts.announce(cluster.state(), "m", version, 1);
        return versions;
    }
}
