package dev.hearsay.core.sync;

import dev.hearsay.core.Address;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.Membership;
import dev.hearsay.core.membership.NodeContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds out within seconds that a failed member answers again, as after a split.
 *
 * <pre>
 *   this member             a failed member
 *    |--- ping ------------&gt;|   each protocol period after a fresh verdict, later each third
 *    |&lt;------- suspect -----|   if it lists this member as failed, too. This member refutes
 *    |&lt;----------- ack -----|
 *    |=== push/pull =======&gt;|   it sees its verdict, and refutes
 * </pre>
 *
 * <p>About {@value #CALLERS} members of a side take part in a round, each with at most {@value #MAX_PINGS} pings and one
 * push/pull. So the traffic grows neither with the cluster nor with the number of failed members.
 *
 * <p>A member also takes part if most of its failed members have returned since the last round. It has probably missed the
 * refutations of the rest, and may be the only member that still lists them as failed.
 *
 * <p>After a fresh verdict, those that take part also compare lists with a live member. The failed one may have moved during a
 * split that was too short for other verdicts, and no ping finds its new address.
 */
public final class Reconnects {
    private static final int CALLERS = 4;
    private static final int MAX_PINGS = 3;

    /** Only this many failed members are looked at for one input. */
    private static final int SAMPLE = 64;

    /** The pause between rounds grows by one protocol period whenever the last verdict has aged by so many. */
    private static final int BACKOFF_PERIODS = 30;

    private static final int MAX_PAUSE_PERIODS = 3;

    private final NodeContext node;
    private final MemberTable table;
    private final Membership membership;
    private final AntiEntropy antiEntropy;
    private final ListRepair listRepair;

    /** The members that were pinged in this round, by the number of the ping. */
    private final Map<Integer, String> pinged = new HashMap<>();

    private boolean ticking;

    /** How many members were told of their verdict since the last round. */
    private int told;

    private int failedAtLastRound;

    public Reconnects(NodeContext node, Membership membership, AntiEntropy antiEntropy, ListRepair listRepair) {
        this.node = node;
        this.table = node.table();
        this.membership = membership;
        this.antiEntropy = antiEntropy;
        this.listRepair = listRepair;
    }

    private boolean isNeeded() {
        return table.failed() > 0 && node.config().reconnectIntervalNanos() > 0 && !membership.leaving();
    }

    /** Begins the rounds at the first verdict. No timer runs while no member is listed as failed. */
    public void afterInput(Outbox out) {
        if (!ticking && isNeeded()) {
            ticking = true;
            out.schedule(node.random().delayBelow(node.config().protocolPeriodNanos()), new Timer.ReconnectPing());
        }
    }

    /** Pings the member with the freshest verdict and two others, and schedules the next round. */
    public void onTimer(long now, Outbox out) {
        pinged.clear();
        told = 0;
        boolean mostReturned = 2 * table.failed() < failedAtLastRound;
        failedAtLastRound = table.failed();
        ticking = isNeeded();
        if (!ticking) {
            return;
        }
        List<Member> failed = sample();
        failed.sort((one, other) -> Long.compare(now - one.since(), now - other.since()));
        long period = node.config().protocolPeriodNanos();
        long age = failed.isEmpty() ? 0 : now - failed.get(0).since();
        out.schedule(
                period * Math.min(MAX_PAUSE_PERIODS, 1 + age / period / BACKOFF_PERIODS), new Timer.ReconnectPing());
        // A node that is cut off suspects most of those that it lists as live.
        int side = Math.max(1, table.live() - membership.suspicions().size());
        if (node.random().below(side) >= CALLERS && !mostReturned) {
            return;
        }
        if (age < BACKOFF_PERIODS * period) {
            listRepair.compareWithAny(now, out);
        }
        for (int i = 0; i < MAX_PINGS && !failed.isEmpty(); i++) {
            Member member = failed.remove(i == 0 ? 0 : node.random().below(failed.size()));
            int number = node.random().nextInt();
            pinged.put(number, member.name());
            out.send(
                    member.address(),
                    new Message.Ping(
                            number,
                            member.name(),
                            node.name(),
                            membership.self().address()));
        }
    }

    /** Returns some failed members. A damped member that answers is not among them. */
    private List<Member> sample() {
        List<Member> failed = new ArrayList<>();
        int first = node.random().below(table.failed());
        for (int i = 0; i < Math.min(SAMPLE, table.failed()); i++) {
            Member member = table.at(table.live() + (first + i) % table.failed());
            if (member.claimed() == MemberState.DEAD) {
                failed.add(member);
            }
        }

        return failed;
    }

    /** Reconnects to the first member that answers in a round. Returns false if the ack is for another ping. */
    public boolean onAck(Message.Ack ack, Outbox out) {
        String name = pinged.isEmpty() ? null : pinged.remove(ack.sequence());
        Member member = name == null ? null : table.find(name);
        if (member != null && member.claimed() == MemberState.DEAD) {
            pinged.clear();
            antiEntropy.reconnect(member, out);
        }
        return name != null;
    }

    /** Returns what tells a pinger that it is listed as failed, or null. A compact ping names only an address. */
    public Message.@Nullable Suspect verdictOnPinger(Address from, Message.Ping ping) {
        if (told >= MAX_PINGS || !isNeeded() || !ping.target().equals(node.name())) {
            return null;
        }
        Address pinger = ping.sourceAddress() == null ? from : ping.sourceAddress();
        for (Member member : sample()) {
            if (member.address().equals(pinger)) {
                told++;
                return new Message.Suspect(member.name(), member.incarnation(), node.name());
            }
        }
        return null;
    }
}
