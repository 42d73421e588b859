package dev.hearsay.learning;

import java.util.List;

/** How one member's model did on a judge's data, by one metric. Immutable. */
public final class Score {
    private final String judge;
    private final boolean judgeLive;
    private final String member;
    private final String metric;
    private final List<Point> history;

    /**
     * One evaluation.
     *
     * @param age the age in samples that the member had announced when the judge gave the score
     * @param value finite
     */
    public record Point(long age, double value) {}

    Score(String judge, boolean judgeLive, String member, String metric, List<Point> history) {
        this.judge = judge;
        this.judgeLive = judgeLive;
        this.member = member;
        this.metric = metric;
        this.history = history;
    }

    /** Returns the name of the member that evaluated the model. */
    public String judge() {
        return judge;
    }

    /**
     * Returns whether the judge is a live member. A failed judge's score is about an earlier model, so leave it out of
     * a mean.
     */
    public boolean isJudgeLive() {
        return judgeLive;
    }

    /** Returns the name of the member whose model was evaluated. */
    public String member() {
        return member;
    }

    /** Returns what was measured, such as {@code accuracy}. */
    public String metric() {
        return metric;
    }

    /** Returns the latest value. */
    public double value() {
        return history.get(history.size() - 1).value();
    }

    /** Returns the evaluations by rising age. A long history is thinned, and keeps its first and latest point. Never empty. */
    public List<Point> history() {
        return history;
    }

    @Override
    public String toString() {
        return metric + " of " + member + " is " + value() + ", says " + judge;
    }
}
