package dev.hearsay.core.dissemination;

import dev.hearsay.core.Config;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;

/**
 * Forwards what has just been heard, instead of leaving it to the next gossip tick, which is half an interval away on
 * average, at every hop. A first round comes after {@link Config#forwardDelayNanos()}, in which what arrives together is
 * gathered; further rounds follow after longer and longer pauses, until three quarters of the sends that an update is
 * allowed are used. The rest is left to the tick: whoever is deaf for a moment hears it then. So as much is sent as ever,
 * only sooner.
 *
 * <p>News that keeps coming must not become a packet for each piece of it. Rounds are paid for out of a bucket that holds
 * {@value #BURST} and gains {@value #ROUNDS_PER_INTERVAL} each gossip interval. When it is empty, the tick does it.
 * A round whose packets are full of user messages is cheaper, as waiting would save no packet.
 */
public final class Forwarding {
    /** Rounds that may follow each other after a quiet time: what two or three pieces of news need. */
    static final int BURST = 8;

    /** Rounds in each gossip interval while news keeps coming; the tick's own is beside them. */
    static final int ROUNDS_PER_INTERVAL = 4;

    /** So many rounds of full packets cost as much as one other: about 0.6 MB a second in a LAN. */
    static final int FULL_ROUNDS = 8;

    /** Each pause is so many times the one before: 1, 3, 9 and 27 ms in a LAN of 1,000. */
    private static final int GROWTH = 3;

    /** How many numbers the state is. */
    public static final int STATE_INTS = 9;

    private static final int STARTED = 1;
    private static final int WAITING = 2;

    private final Dissemination dissemination;
    private final Gossip gossip;
    private final long delay;
    private final long price;

    /** What the bucket holds, as the nanoseconds in which it gained that. */
    private long saved;

    private long savedAt;
    private boolean started;

    /** The timer that counts; those with other numbers are stale. */
    private int number;

    private boolean waiting;
    private long due;
    private long pause;

    /** Makes the forwarding of a node. */
    public Forwarding(Config config, Dissemination dissemination, Gossip gossip) {
        this.dissemination = dissemination;
        this.gossip = gossip;
        this.delay = config.forwardDelayNanos();
        this.price = Math.max(1, config.gossipIntervalNanos() / ROUNDS_PER_INTERVAL);
        this.saved = BURST * price;
    }

    /** Goes on where another was, which has been {@linkplain #copyTo copied} there. */
    public Forwarding(Config config, Dissemination dissemination, Gossip gossip, int[] state, int at) {
        this(config, dissemination, gossip);
        saved = number(state, at);
        savedAt = number(state, at + 2);
        due = number(state, at + 4);
        pause = number(state, at + 6);
        number = state[at + 8] >>> 2;
        started = (state[at + 8] & STARTED) != 0;
        waiting = (state[at + 8] & WAITING) != 0;
    }

    /** Copies the state, {@value #STATE_INTS} numbers. */
    public void copyTo(int[] state, int at) {
        putNumber(saved, state, at);
        putNumber(savedAt, state, at + 2);
        putNumber(due, state, at + 4);
        putNumber(pause, state, at + 6);
        state[at + 8] = number << 2 | (started ? STARTED : 0) | (waiting ? WAITING : 0);
    }

    private static long number(int[] state, int at) {
        return (long) state[at] << Integer.SIZE | (state[at + 1] & 0xFFFFFFFFL);
    }

    private static void putNumber(long number, int[] state, int at) {
        state[at] = (int) (number >>> Integer.SIZE);
        state[at + 1] = (int) number;
    }

    /**
     * This node itself tells everybody something: it goes by mail at once, besides being spread. Random rounds miss somebody now and
     * then, who hears it only some rounds later. Mail costs a round.
     *
     * @return false if no round could be paid for, so that nothing was mailed
     */
    public boolean mail(Message message, long now, Outbox out) {
        boolean mailed = mailIfPaid(message, now, out);
        afterInput(now, out);
        return mailed;
    }

    private boolean mailIfPaid(Message message, long now, Outbox out) {
        boolean paid = delay > 0 && pay(price, now);
        if (paid) {
            gossip.mail(message, out);
        }
        return paid;
    }

    /** After each input: if it brought something new to spread, a round is due soon. */
    public void afterInput(long now, Outbox out) {
        Message news = dissemination.pollMail();
        if (news != null) {
            mailIfPaid(news, now, out);
        }
        if (!dissemination.pollArrived() || delay == 0) {
            return;
        }
        pause = delay;
        if (!waiting || due - now > delay) {
            schedule(now, out);
        }
    }

    /** Sends a round, if it can be paid for, and asks for the next. */
    public void onTimer(Timer.Forward timer, long now, Outbox out) {
        if (!waiting || timer.number() != number) {
            return;
        }
        waiting = false;
        if (dissemination.urgentUserBytesExceed(gossip.room())) {
            // Without anybody to tell, the tick takes over.
            if (!pay(price / FULL_ROUNDS, now) || gossip.forward(now, out)) {
                pause = Math.max(delay, price / FULL_ROUNDS - saved);
                schedule(now, out);
            }
        } else if (dissemination.urgent() && pay(price, now) && gossip.forward(now, out) && dissemination.urgent()) {
            pause *= GROWTH;
            schedule(now, out);
        }
    }

    private void schedule(long now, Outbox out) {
        waiting = true;
        due = now + pause;
        out.schedule(pause, new Timer.Forward(++number));
    }

    private boolean pay(long cost, long now) {
        if (!started) {
            started = true;
            savedAt = now;
        }
        saved = Math.min(BURST * price, saved + (now - savedAt));
        savedAt = now;
        if (saved < cost) {
            return false;
        }
        saved -= cost;
        return true;
    }
}
