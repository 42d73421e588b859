package dev.hearsay.core.dissemination;

import dev.hearsay.core.Config;
import dev.hearsay.core.Counters;
import dev.hearsay.core.Counters.Counter;
import dev.hearsay.core.Message;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.dissemination.Update.Kind;
import dev.hearsay.core.dissemination.Update.Subject;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.Rumors;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Queues the updates that this node is gossiping. Each is sent up to a limit that grows with the logarithm of the
 * cluster, those sent least often first, among these the newest first; newer news about a member replaces older (SWIM,
 * section 4.1; memberlist {@code TransmitLimitedQueue}).
 *
 * <p>User messages have a queue of their own, and the right to a share of the bytes sent: in a large cluster under
 * churn news alone could fill every packet (memberlist issue 299). Each queue may use what the other leaves.
 *
 * <p>Each kind (news, intents, events, queries, user messages) is bounded by twice the number of members, or by
 * {@value #MIN_BOUND} if that is more. The updates sent most often are dropped first, and counted. News and intents
 * are limited to one a member anyway, so their bound matters only if members are invented and forgotten in a flood.
 */
public final class Dissemination implements Rumors {
    /** Most parts of a compound that we send: memberlist before 0.2.4 misreads more. */
    public static final int MAX_PARTS = 127;

    /** Updates of a kind that may be queued however few members there are (Serf {@code MaxQueueDepth}). */
    public static final int MIN_BOUND = 4096;

    /**
     * Up to this many live members, mail reaches them all. That many packets take a sender about as long as one hop of
     * gossip.
     */
    public static final int SMALL_POOL = 128;

    /** User messages are guaranteed one byte in this many. A guess. */
    private static final int USER_SHARE = 4;

    /** Quarters of its sends that an update may use at once; the rest waits for the gossip tick. A guess. */
    private static final int URGENT_QUARTERS = 3;

    /** The length of the state that {@link #copyTo} saves. */
    public static final int STATE_INTS = 2;

    private static final Subject EVENT = new Subject(Kind.EVENT, null);
    private static final Subject QUERY = new Subject(Kind.QUERY, null);

    /** Stands for the transmit count of an event that is not in the queue. */
    private static final int NONE = -1;

    /** What has been queued lately. */
    enum Arrival {
        NOTHING,
        /** Only updates that their source mails to all members. */
        MAILED,
        FRESH
    }

    private final Config config;
    private final MemberTable table;
    private final Sizes sizes;
    private final Counters counters;
    private final TransmitQueue news;
    private final TransmitQueue user;

    /** Bytes that user messages may take before news: a message larger than one packet's share saves up for it. */
    private int credit;

    private Arrival arrived = Arrival.NOTHING;
    private @Nullable Message toMail;
    private @Nullable Subject hurried;
    private int longest;

    /** Makes an empty queue. */
    public Dissemination(Config config, MemberTable table, Sizes sizes, Counters counters) {
        this.config = config;
        this.table = table;
        this.sizes = sizes;
        this.counters = counters;
        this.news = new TransmitQueue(sizes.perPart());
        this.user = new TransmitQueue(sizes.perPart());
    }

    @Override
    public void spread(Message.News update) {
        putNews(update, false);
    }

    @Override
    public void mail(Message.News update) {
        toMail = update;
    }

    @Override
    public void spreadChange(Message.News update, boolean mailed) {
        Subject subject = new Subject(Kind.NEWS, update.node());
        Update queued = new Update(subject, update, sizes.of(update), false);
        if (mailed && mailReachesAll() && transmitLimit() > config.gossipFanout()) {
            // The mail counts as one send of each member, so it adds no packets.
            queued.transmits = 1;
        }
        put(news, queued, mailed);
    }

    @Override
    public void spreadBriefly(Message.News update) {
        putNews(update, true);
    }

    @Override
    public void spreadVacancy(Message.Dead update) {
        put(news, new Update(new Subject(Kind.VACANCY, update.node()), update, sizes.of(update), false), false);
    }

    @Override
    public void spreadIntent(String node, Message.Upper intent) {
        put(news, new Update(new Subject(Kind.INTENT, node), intent, sizes.of(intent), false), false);
    }

    /** Spreads a user event or a query. */
    public void spreadUpper(Message.Upper message) {
        put(
                user,
                new Update(message instanceof Message.Query ? QUERY : EVENT, message, sizes.of(message), false),
                true);
    }

    /**
     * Spreads a user message.
     *
     * @param key a later message with the same key replaces it; null for none
     */
    public void spreadUser(@Nullable String key, Message.User message) {
        put(user, new Update(new Subject(Kind.USER, key), message, sizes.of(message), false), false);
    }

    /** Number of updates still being spread. */
    public int size() {
        return news.size() + user.size();
    }

    /** Returns the length of the longest update that was ever queued. */
    int longest() {
        return longest;
    }

    /** Number of user events still being spread. */
    public int events() {
        return user.size(Kind.EVENT);
    }

    /** Number of queries still being spread. */
    public int queries() {
        return user.size(Kind.QUERY);
    }

    /** Returns whether news about that member, or with {@code intent} its intent, is still being spread. */
    public boolean spreading(boolean intent, String node) {
        return news.holds(subject(intent, node));
    }

    /**
     * Puts news about that member, or with {@code intent} its intent, first into every packet. In a full queue, an update
     * that has been sent a few times would otherwise wait behind fresh ones for as long as those keep coming.
     *
     * @return that update; null if there is none
     */
    public @Nullable Message hurry(boolean intent, String node) {
        hurried = subject(intent, node);
        Update update = news.find(hurried);
        return update == null ? null : update.message;
    }

    /** Replaces news about that member, or with {@code intent} its intent, by a brief update, or by none. */
    void cutShort(boolean intent, String node, @Nullable Message update) {
        if (update == null) {
            news.remove(subject(intent, node));
        } else {
            put(news, new Update(subject(intent, node), update, sizes.of(update), true), false);
        }
    }

    private static Subject subject(boolean intent, String node) {
        return new Subject(intent ? Kind.INTENT : Kind.NEWS, node);
    }

    /**
     * Returns how often each update is sent: retransmitMult × ceil(log10(n + 1)) for n live members. It is at least one
     * round, so that in a very small cluster everybody hears from the source.
     */
    public int transmitLimit() {
        return Math.max(config.retransmitMult() * digits(table.live()), config.gossipFanout());
    }

    /** Returns the logarithm by which memberlist and Serf scale: ceil(log10(n + 1)), at least 1. */
    public static int digits(int members) {
        int digits = 1;
        for (long power = 10; power <= members; power *= 10) {
            digits++;
        }
        return digits;
    }

    /**
     * Takes the updates for one packet and counts them as sent once.
     *
     * @param budget bytes the packet has left, each part costing {@link Sizes#perPart()} more than itself
     * @param urgent whether to take only {@linkplain #urgent() updates} that need not wait for the gossip tick
     * @param into receives the messages, at most {@code MAX_PARTS} less what it already holds
     */
    public void take(int budget, boolean urgent, List<Message> into) {
        if (budget <= 0 || size() == 0) {
            return;
        }
        int limit = transmitLimit();
        int below = urgent ? urgentBelow(limit) : Integer.MAX_VALUE;
        int briefBelow = urgent ? urgentBelow(config.retransmitMult()) : Integer.MAX_VALUE;
        int left = budget - (hurried == null ? 0 : news.take(hurried, budget, below, into));
        if (user.size() > 0) {
            credit = Math.min(budget, credit + budget / USER_SHARE);
            int used = user.take(left, credit, below, below, into);
            credit -= used;
            left -= used;
        }
        left -= news.take(left, left, below, briefBelow, into);
        user.take(left, left, below, below, into);
        int done = news.putBack(limit, config.retransmitMult()) + user.putBack(limit, limit);
        counters.add(Counter.UPDATES_SPREAD, done);
    }

    /** Returns whether members of this pool mail their own news to everybody. */
    boolean mailReachesAll() {
        return config.forwardDelayNanos() > 0 && table.live() <= SMALL_POOL;
    }

    /** Returns what was queued since the last call. */
    Arrival pollArrived() {
        Arrival since = arrived;
        arrived = Arrival.NOTHING;
        return since;
    }

    /** Removes and returns the message that waits to be mailed, or null. */
    @Nullable Message pollMail() {
        Message since = toMail;
        toMail = null;
        return since;
    }

    /** Returns whether any update has immediate sends left. It may return a false positive. */
    boolean urgent() {
        int below = urgentBelow(transmitLimit());
        return news.sentLessThan(below) || user.sentLessThan(below);
    }

    /** Returns whether the urgent events, queries and user messages take more than that many bytes. */
    boolean urgentUserBytesExceed(int bytes) {
        return user.size() > 1 && user.bytesExceed(bytes, urgentBelow(transmitLimit()));
    }

    /**
     * Returns how many sends are urgent: at least one round. Split over two rounds, sends that suffice for all members
     * could reach the same one twice.
     */
    private int urgentBelow(int limit) {
        return Math.max(limit * URGENT_QUARTERS / 4, Math.min(limit, config.gossipFanout()));
    }

    /**
     * Saves the state in {@value #STATE_INTS} numbers. The queue must hold no news, and must have had no user message
     * but one event.
     */
    public void copyTo(int[] state, int at) {
        Update event = user.first();
        state[at] = event == null ? NONE : event.transmits;
        state[at + 1] = credit;
    }

    /** Resumes from a state that {@link #copyTo} has saved, with the same event. */
    public void resume(Message.UserEvent message, int[] state, int at) {
        credit = state[at + 1];
        int transmits = state[at];
        Update event = user.first();
        if (transmits != NONE) {
            if (event == null) {
                event = new Update(EVENT, message, sizes.of(message), false);
                user.put(event);
            }
            user.recount(event, transmits);
        } else if (event != null) {
            user.remove(event);
        }
    }

    private void putNews(Message.News update, boolean brief) {
        put(news, new Update(new Subject(Kind.NEWS, update.node()), update, sizes.of(update), brief), false);
    }

    private void put(TransmitQueue queue, Update update, boolean mailed) {
        makeRoom(queue, update.subject);
        longest = Math.max(longest, update.bytes);
        if (queue.put(update) && arrived != Arrival.FRESH) {
            arrived = mailed && mailReachesAll() ? Arrival.MAILED : Arrival.FRESH;
        }
    }

    private void makeRoom(TransmitQueue queue, Subject subject) {
        int most = Math.max(MIN_BOUND, 2 * table.size());
        if (queue.size(subject.kind()) >= most && !queue.holds(subject) && queue.dropOne(subject.kind())) {
            counters.count(Counter.UPDATES_DROPPED);
        }
    }
}
