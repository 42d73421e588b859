package dev.hearsay.node.entity;

import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.EnumCounters;

/** The metrics and conditions of one type. They name no key, because keys may be personal data. Thread-safe. */
record EntityReports(FeatureContext context, String name, EnumCounters<Figure> figures) {
    /** The first two are gauges. */
    enum Figure {
        ENTITIES_LOADED,
        ENTITY_REQUESTS_WAITING,
        ENTITY_LOADS,
        ENTITY_LOADS_FAILED,
        ENTITY_REQUESTS_SHED,
        ENTITY_CALLS_ABANDONED
    }

    void add(Figure figure, int amount) {
        figures.add(figure, amount);
    }

    void loadFailed(Throwable failure) {
        add(Figure.ENTITY_LOADS_FAILED, 1);
        observe(
                ConditionKind.ENTITY_LOAD_FAILED,
                "a load of " + this + " has thrown " + failure,
                "check the database. For a key that does not exist, throw a Refusal");
    }

    void stuck(String call) {
        observe(
                ConditionKind.ENTITY_STUCK,
                call + " of " + this + " is interrupted after " + EntityTable.OVERDUE_TICKS
                        + " s in which no caller waited for it. A handler blocks its key until it ends",
                "give the database's calls a timeout, and complete every future that a handler returns. "
                        + "A restart of this member frees the key");
    }

    void backlog(String symptom) {
        observe(
                ConditionKind.ENTITY_BACKLOG,
                "requests to " + this + " " + symptom,
                "look for a slow database, a hot key, or handlers that wait for each other. "
                        + "If many keys wait, raise concurrency(n) or add members");
    }

    private void observe(ConditionKind kind, String detail, String remedy) {
        context.loop().conditions().observe(kind, detail, remedy);
    }

    @Override
    public String toString() {
        return "entities '" + name + "'";
    }
}
