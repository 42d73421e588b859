package dev.hearsay.core.membership;

import dev.hearsay.core.Outbox;

/** What {@link Suspicions} asks of the failure detector. No result is reported within the call. */
public interface Prober {
    /** Probes a member out of turn, and reports the result to {@link Suspicions}. */
    void probe(Member member, long now, Outbox out);

    /** Pings a suspect to tell it of the accusation. Reports an answer, but no silence. */
    void remind(Member member, long now, Outbox out);

    /** Looks for further failed members, if there are many suspects. */
    void onNewSuspect(long now, Outbox out);
}
