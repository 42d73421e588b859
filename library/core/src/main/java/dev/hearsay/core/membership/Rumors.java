package dev.hearsay.core.membership;

import dev.hearsay.core.Message;

/** Takes what membership wants the other members to hear. Dissemination implements it. */
public interface Rumors {
    /** Spreads news about a member; it replaces older news about the same member. */
    void spread(Message.News news);

    /** Asks that news which has just been {@linkplain #spread spread} also goes straight to many members, if this node can afford that. */
    void mail(Message.News news);

    /**
     * Spreads news that a member has made about itself, and that refutes nothing.
     *
     * @param firstHand whether it came from that member, which mails it to the others as well
     */
    void spreadChange(Message.News news, boolean firstHand);

    /** Spreads news that many others are spreading at the same time: only as often as in the smallest cluster. */
    void spreadBriefly(Message.News news);

    /**
     * Spreads the end of a process whose name passes to another address. News of the successor does not replace it, because a
     * member refuses that news until it has heard this.
     */
    void spreadVacancy(Message.Dead news);

    /** Spreads an intent about a member; it replaces older intents about the same member. */
    void spreadIntent(String node, Message.Upper intent);
}
