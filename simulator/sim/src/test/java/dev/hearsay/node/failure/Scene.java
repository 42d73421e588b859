package dev.hearsay.node.failure;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.HearsayFailure;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.QueryRequest;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.partition.Partitions;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.sim.cluster.SimulatedClustersBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.UnaryOperator;

/** Three voters: a caller, a witness that handles everything under {@link #NAME}, and a third. */
final class Scene {
    /** The name of the witness, and of every collection, key, handler, topic, lock and service. */
    static final String NAME = "n1";

    static final RequestType<String, String> TYPE = RequestType.of(NAME, Codec.TEXT, Codec.TEXT);

    static final String THROW = "throw";
    static final String REFUSE = "refuse";

    Duration replyDelay = Duration.ZERO;

    final SimulatedClusters clusters;
    final Cluster caller;
    final Cluster witness;
    final Partitions partitions;
    final Entities<?> entities;
    final List<IncomingQuery> asked = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();

    Scene(long seed, UnaryOperator<SimulatedClustersBuilder> settings) {
        clusters = settings.apply(
                        SimulatedClusters.of(3).seed(seed).voters(0, 1, 2).together())
                .start();
        caller = clusters.cluster(0);
        witness = clusters.cluster(1);
        witness.onRequestAsync(TYPE, request -> answer(request.payload()));
        witness.onUserEvent(event -> heard.add("event"));
        witness.onQuery(NAME, query -> heard.add("query"));
        witness.topic(NAME).subscribe(message -> heard.add("message"));
        witness.partitions()
                .among("owner", "yes")
                .onRequestAsync(TYPE, request -> answer(request.payload()))
                .build();
        witness.entities(NAME, key -> key)
                .onRequestAsync(TYPE, (entity, payload) -> answer(payload))
                .build();
        clusters.await(witness.tag("owner", "yes"), ofSeconds(1));
        partitions = caller.partitions().among("owner", "yes").build();
        entities = caller.entities(NAME);
        caller.onQuery("question", asked::add);
        clusters.run(ofSeconds(20));
        var _ = witness.query(QueryRequest.named("question"));
        clusters.await(() -> !asked.isEmpty(), ofSeconds(5));
    }

    private CompletableFuture<String> answer(String payload) {
        heard.add("request");
        if (payload.equals(THROW)) {
            throw new ArithmeticException("a bug in the handler");
        }
        if (payload.equals(REFUSE)) {
            throw new Refusal("no", "the handler declines");
        }
        CompletableFuture<String> reply = new CompletableFuture<>();
        clusters.after(replyDelay, () -> reply.complete("done"));
        return reply;
    }

    /** Returns everything that a call can have done to the witness. */
    List<String> effects() {
        List<String> effects = new ArrayList<>(heard);
        var state = witness.state();
        state.map(NAME, Codec.TEXT).all().keySet().forEach(key -> effects.add("key " + key));
        state.set(NAME, Codec.TEXT).all().forEach(element -> effects.add("element"));
        state.register(NAME, Codec.TEXT).values().forEach(value -> effects.add("value"));
        state.memberValue(NAME, Codec.TEXT).all().forEach((member, value) -> effects.add("fact"));
        state.map("hearsay.cooldowns", Codec.TEXT).all().forEach((name, member) -> effects.add("cooldown"));
        witness.services().allInstances(NAME).forEach(instance -> effects.add("service"));
        witness.leases().claims(NAME).forEach(holder -> effects.add("claim"));
        if (state.counter(NAME).value() != 0) {
            effects.add("count");
        }
        if (witness.member("n0").orElseThrow().tags().containsKey(NAME)) {
            effects.add("tag");
        }
        return effects;
    }

    Throwable thrownBy(CompletableFuture<?> call) {
        return assertThrows(CompletionException.class, () -> clusters.await(call, ofMinutes(2)))
                .getCause();
    }

    HearsayFailure failureOf(CompletableFuture<?> call) {
        return assertInstanceOf(HearsayFailure.class, thrownBy(call));
    }
}
