package dev.hearsay.node.service;

import static dev.hearsay.wire.binary.Width.I32;
import static dev.hearsay.wire.binary.Width.U16;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Bytes;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.wire.binary.BinaryReader;
import dev.hearsay.wire.binary.BinaryWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes the last known services of a failed member from older members to newer ones. Its facts expire within an hour of a
 * split, and then only the {@link Catalog}s of those that were there have them. On the loop.
 */
final class LastKnownFetch {
    /** Has the name of the failed member. An empty reply says that the receiver does not know its services either. */
    private static final RequestType<String, byte[]> REQUEST =
            RequestType.of("hearsay.services.failed", Codec.TEXT, RequestType.RAW);

    /** The pause before the next member is asked doubles between these. */
    private static final long MIN_PAUSE_NANOS = 100_000_000;

    private static final long MAX_PAUSE_NANOS = 60_000_000_000L;

    private final FeatureContext context;
    private final Catalog catalog;
    private final Supplier<List<String>> awaited;
    private final Runnable onLearned;
    Cluster.Subscription answers = () -> {};
    private boolean running;
    private int rounds;

    /** @param awaited returns the members whose services are missing */
    LastKnownFetch(FeatureContext context, Catalog catalog, Supplier<List<String>> awaited, Runnable onLearned) {
        this.context = context;
        this.catalog = catalog;
        this.awaited = awaited;
        this.onLearned = onLearned;
    }

    void answerOthers() {
        answers = context.onRequest(
                REQUEST, request -> CompletableFuture.completedFuture(encode(catalog.lastKnown(request.payload()))));
    }

    /** Asks one live member after the other, for as long as anything is missing. */
    void begin() {
        if (!running) {
            running = true;
            context.loop().command(() -> ask(MIN_PAUSE_NANOS));
        }
    }

    private void ask(long pauseNanos) {
        List<String> missing = awaited.get();
        running = !missing.isEmpty();
        if (!running) {
            return;
        }
        List<ClusterMember> others = context.members().all().stream()
                .filter(member -> member.status().live() && !member.name().equals(context.name()))
                .toList();
        if (!others.isEmpty()) {
            String source = others.get(Math.floorMod(rounds++, others.size())).name();
            for (String name : missing) {
                context.whenDone(context.request(source, REQUEST, name), (reply, failure) -> {
                    Catalog.LastKnown known =
                            failure == null ? BinaryReader.readOrNull(reply, LastKnownFetch::read) : null;
                    if (known != null) {
                        catalog.adopt(name, known);
                        onLearned.run();
                    }
                });
            }
        }
        context.loop().schedule(() -> ask(Math.min(2 * pauseNanos, MAX_PAUSE_NANOS)), pauseNanos);
    }

    private static byte[] encode(Catalog.@Nullable LastKnown known) {
        BinaryWriter out = new BinaryWriter();
        if (known != null) {
            out.i64(known.process());
            out.list(
                    U16,
                    known.facts(),
                    fact -> out.text(fact.id()).bytes(I32, fact.encode().toArray()));
        }
        return out.toArray();
    }

    /** Leaves out the services that are malformed, or from a later release. */
    private static Catalog.LastKnown read(BinaryReader in) {
        long process = in.i64();
        List<ServiceFact> facts = new ArrayList<>();
        for (int left = in.u16(); left > 0; left--) {
            ServiceFact fact = ServiceFact.decode(in.text(), Bytes.adopt(in.bytes(I32)));
            if (fact != null) {
                facts.add(fact);
            }
        }
        return new Catalog.LastKnown(process, facts);
    }
}
