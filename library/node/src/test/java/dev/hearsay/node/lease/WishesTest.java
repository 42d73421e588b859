package dev.hearsay.node.lease;

import static dev.hearsay.node.lease.Time.MILLISECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.core.Prng;
import dev.hearsay.node.lease.LeaseMessage.Answer;
import dev.hearsay.node.lease.LeaseMessage.Ask;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseMessage.Want;
import dev.hearsay.seeds.OneSeed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.junit.jupiter.api.Test;

/** The claimant of member a, beside a member b that waits and then does nothing. */
class WishesTest implements LeaseOutbox, Claimant.MemberDetails, OneSeed {
    private static final List<String> NAMES = List.of("job");

    private final Claimant claimant = new Claimant("a", new ClaimTable(), this, new Prng(seed()));
    private final PriorityQueue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::at));
    private final List<LeaseMessage> sent = new ArrayList<>();
    private Time now = new Time(0, 1_000_000);

    @Test
    void aHolderThatAsksAgainLeavesTheNameToAWaiterForItsGraceOnly() {
        List.of("a", "b").forEach(member -> claimant.onMember(member, true, now, this));
        claimant.request(1, NAMES, true, now, this);
        claimant.onMessage("b", new Answer(asked().attempt(), Verdict.AGREED, 1), now, this);
        claimant.onMessage("b", new Want(7, 1, 50, NAMES), now, this);
        claimant.release(1, now, this);
        sent.clear();

        claimant.request(2, NAMES, true, now, this);
        assertTrue(sent.stream().anyMatch(Want.class::isInstance), "it announces no wish");
        while (asked() == null) {
            assertFalse(timers.isEmpty(), "it waits for ever");
            Timer timer = timers.remove();
            now = now.plus(timer.at() - now.nanos());
            claimant.onTimer(timer, now, this);
        }
        assertEquals(50 * MILLISECOND, now.nanos());
    }

    private Ask asked() {
        return (Ask) sent.stream().filter(Ask.class::isInstance).findFirst().orElse(null);
    }

    @Override
    public void send(String member, LeaseMessage message) {
        sent.add(message);
    }

    @Override
    public void schedule(Timer timer) {
        timers.add(timer);
    }

    @Override
    public boolean joining() {
        return false;
    }

    @Override
    public void watch(String member) {}

    @Override
    public void reconnect(String member) {}

    @Override
    public void stalled() {}

    @Override
    public void leased(long request, long token, Time until) {}

    @Override
    public void claimed(long request, long token, int agreed) {}

    @Override
    public void taken(long request) {}

    @Override
    public void failed(long request, String reason) {}

    @Override
    public void lost(long request) {}

    @Override
    public void surveyed(long request, LeaseStatus status) {}

    @Override
    public void claimsChanged() {}
}
