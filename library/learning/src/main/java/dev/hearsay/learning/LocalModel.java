package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.learning.HeldVersions.Version;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A model that this member offers: its versions, its age, and what it remembers of its peers. Thread-safe. */
final class LocalModel {
    private static final Logger log = LoggerFactory.getLogger(LocalModel.class);

    final String name;
    final HeldVersions versions = new HeldVersions();
    final PeerChoice peers;

    private final Cluster cluster;
    private long age;
    private int posts;
    private volatile boolean unannounced;

    LocalModel(Cluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.peers = new PeerChoice(cluster, name);
    }

    /** A model that is fit to be offered. */
    record Checked(Tensors tensors, Layout layout, long checksum) {
        /** Reads all values, and throws {@link IllegalArgumentException} if they cannot be averaged. */
        static Checked of(Tensors tensors) {
            Layout layout = new Layout(tensors.header);
            float[] values = layout.newBuffer();
            for (int block = 0; block < layout.blocks(); block++) {
                layout.read(tensors.file, block, values);
                layout.checkFinite(block, values);
            }
            CRC32C checksum = new CRC32C();
            checksum.update(tensors.file);
            return new Checked(tensors, layout, checksum.getValue());
        }
    }

    /** The new version, and a future that completes when this member lists the model. It does not fail. */
    record Posted(Version version, CompletableFuture<?> listed) {}

    /** Makes a model this member's offer, and announces it. */
    synchronized Posted post(Checked model, long samples) {
        Version previous = versions.current();
        if (previous != null && previous.layout().hash() != model.layout.hash()) {
            throw new IllegalArgumentException(Layout.difference(model.tensors.header, previous.tensors().header)
                    + ": this member offers '" + name + "' with other tensors. Withdraw it, or use another name");
        }
        age = age + samples < 0 ? Long.MAX_VALUE : age + samples;
        posts = posts % Integer.MAX_VALUE + 1;
        // A restarted member counts from 1 again. The checksum keeps a transfer from going on with that process's
        // model.
        Version version = new Version((long) posts << Integer.SIZE | model.checksum, age, model.tensors, model.layout);
        versions.post(version);
        CompletableFuture<?> announced = Facts.announce(cluster.state(), name, version)
                .handle((done, failure) -> {
                    if (failure != null && !unannounced) {
                        log.warn("Other members may not see model '{}': {}", name, failure.toString());
                    }
                    unannounced = failure != null;
                    return true;
                });
        return new Posted(version, previous == null ? announced : CompletableFuture.completedFuture(true));
    }

    /** Takes over the age of the peers that were merged if that is higher, and returns the own age. */
    synchronized long raiseAge(long merged) {
        age = Math.max(age, merged);
        return age;
    }
}
