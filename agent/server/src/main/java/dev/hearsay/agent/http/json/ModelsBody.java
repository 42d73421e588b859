package dev.hearsay.agent.http.json;

import dev.hearsay.learning.Models;
import dev.hearsay.learning.Score;
import dev.hearsay.learning.SharedModel;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The models of a cluster, for {@code GET /v1/models} and {@code hearsay models}. */
public record ModelsBody(@Field("Ordered by name") List<ModelBody> models) {
    record ModelBody(
            @Field("The model's name") String name,

            @Field("What live members offer, ordered by member")
            List<ModelOffer> offers,

            @Field("Ordered by judge, metric and member") List<ModelScore> scores) {}

    record ModelOffer(
            @Field("Who offers it") String member,

            @Field("The samples that it has been trained on")
            long age,

            @Field("The length of its file") long bytes,

            @Field("A hash of the tensors' names, types and shapes; only equal layouts are merged")
            String layout,

            @Field("training, waiting for the others to finish, or finished")
            String stage) {}

    record ModelScore(
            @Field("Who evaluated the model") String judge,

            @Field("Whether the judge is a live member; only then does the score count in a mean")
            boolean live,

            @Field("Whose model it was") String member,
            @Field("What was measured") String metric,
            @Field("The latest value") double value,

            @Field(value = "By rising age, thinned; only if asked for", optional = true) @Nullable List<ScorePoint> history) {}

    record ScorePoint(
            @Field("The model's age in samples") long age,
            @Field("Its score then") double value) {}

    /**
     * Lists the models.
     *
     * @param only the name of one model; null for all
     */
    public static ModelsBody of(Models models, @Nullable String only, boolean withHistory) {
        return new ModelsBody(models.names().stream()
                .filter(name -> only == null || name.equals(only))
                .map(name -> model(models.model(name), withHistory))
                .toList());
    }

    private static ModelBody model(SharedModel model, boolean withHistory) {
        return new ModelBody(
                model.name(),
                model.offers().stream()
                        .map(offer -> new ModelOffer(
                                offer.member(),
                                offer.age(),
                                offer.size(),
                                offer.layout(),
                                offer.stage().name().toLowerCase(Locale.ROOT)))
                        .toList(),
                model.scores().stream().map(score -> score(score, withHistory)).toList());
    }

    private static ModelScore score(Score score, boolean withHistory) {
        List<ScorePoint> history = score.history().stream()
                .map(point -> new ScorePoint(point.age(), point.value()))
                .toList();
        return new ModelScore(
                score.judge(),
                score.isJudgeLive(),
                score.member(),
                score.metric(),
                score.value(),
                withHistory ? history : null);
    }
}
