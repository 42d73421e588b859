package dev.hearsay.node.lease;

import static dev.hearsay.node.lease.Time.MILLISECOND;
import static dev.hearsay.node.lease.Time.SECOND;

import dev.hearsay.api.lease.LeaseStatus;
import dev.hearsay.core.Prng;
import dev.hearsay.node.feature.Voters;
import dev.hearsay.node.lease.LeaseMessage.Propose;
import dev.hearsay.node.lease.LeaseMessage.Release;
import dev.hearsay.node.lease.LeaseMessage.Turn;
import dev.hearsay.node.lease.LeaseMessage.Verdict;
import dev.hearsay.node.lease.LeaseMessage.Vote;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * Runs the state machines of leases on a few machines, with one true clock, so that overlap is a direct check. For 30 s,
 * processes crash, pause and are suspended, the network splits, loses, repeats and delays, and wall clocks jump.
 * Monotonic clocks are up to 2.5 % fast or slow throughout.
 */
final class LeaseWorld {
    private static final long FAULTS_END = 30 * SECOND;
    private static final long EPOCH_MICROS = 1_700_000_000_000_000L;
    private static final String NAME = "job";

    /** A mistake that the world makes on the protocol's behalf, to show that the checks notice. */
    enum Planted {
        NONE,
        NO_WAIT_AFTER_START,
        FLOOR_STARTS_AT_ZERO,
        MAJORITY_OF_THE_LIVE,
        GOSSIP_FREES_VOTES,
        TIMER_STARTS_AT_REPLY
    }

    private record Step(long at, long order, Runnable action) implements Comparable<Step> {
        @Override
        public int compareTo(Step other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(order, other.order);
        }
    }

    private final Prng random;
    private final Planted planted;
    private final Voters voters;
    private final List<Machine> machines = new ArrayList<>();
    private final PriorityQueue<Step> steps = new PriorityQueue<>();
    private final long latency;

    /** A machine that is suspended while its wall clock is set back has no clock left, so a run has only one of them. */
    private final boolean suspends;

    private long now;
    private long order;
    private int lossPercent;
    private int latePercent;
    private long lastToken;

    /** When the faults have ended, and the true time has caught up with the clocks that voters started with. */
    private long calmAt = FAULTS_END;

    private long heldAgainAt = -1;

    int grants;

    LeaseWorld(long seed, Planted planted) {
        this.random = new Prng(seed);
        this.planted = planted;
        int count = random.below(4) == 0 ? 5 : 3;
        this.voters = Voters.parse(
                        IntStream.range(0, count).mapToObj(i -> "" + i).toList())
                .withMaxTerm(Duration.ofSeconds(seed % 4 == 0 ? 9 : 5));
        this.latency = random.below(4) == 0 ? 40 * MILLISECOND : MILLISECOND;
        this.suspends = random.below(3) == 0;
        for (int i = count + random.below(3); i > 0; i--) {
            machines.add(new Machine(machines.size()));
        }
    }

    /** Runs to the end, and returns how long after the faults somebody held the lease. */
    long run() {
        machines.forEach(Machine::start);
        for (long at = 5 * SECOND; at < FAULTS_END; at += random.delayBelow(3 * SECOND)) {
            after(at, this::fault);
        }
        after(FAULTS_END, this::endFaults);
        while (heldAgainAt < 0) {
            Step step = steps.remove();
            now = step.at;
            check(
                    now <= calmAt + voters.maxTerm().toNanos() + 5 * SECOND,
                    "nobody holds the lease a term and 5 s after the faults");
            step.action.run();
        }
        return heldAgainAt - calmAt;
    }

    private void fault() {
        Machine machine = machines.get(random.below(machines.size()));
        Machine holder = machines.stream().filter(Machine::holds).findFirst().orElse(machine);
        Machine victim = random.below(2) == 0 ? holder : machine;
        long lasting = random.delayBelow(random.below(2) == 0 ? 200 * MILLISECOND : 9 * SECOND);
        switch (random.below(9)) {
            case 0 -> victim.crash(lasting);
            case 1 -> machines.stream().filter(any -> random.below(4) > 0).forEach(each -> each.crash(lasting));
            case 2 -> victim.pause(Math.min(lasting, FAULTS_END - now));
            case 3 -> split(List.of(victim), lasting);
            case 4 ->
                split(machines.stream().filter(any -> random.below(2) == 0).toList(), lasting);
            case 5 -> lossPercent = random.below(2) * random.below(60);
            case 6 -> latePercent = random.below(2) * random.below(100);
            case 7 -> victim.fade(lasting);
            default -> victim.setWallClock(lasting);
        }
    }

    private void split(List<Machine> some, long lasting) {
        int side = 1 + random.below(1000);
        some.forEach(machine -> machine.side = side);
        after(lasting, () -> some.forEach(machine -> machine.side = machine.side == side ? 0 : machine.side));
        if (planted == Planted.GOSSIP_FREES_VOTES) {
            after(SECOND, () -> machines.forEach(voter -> some.forEach(voter::freeVoteOf)));
        }
    }

    /** One machine may stay down. */
    private void endFaults() {
        lossPercent = 0;
        latePercent = 0;
        int lost = random.below(2 * machines.size());
        for (Machine machine : machines) {
            machine.side = 0;
            machine.wallError = machine.skew;
            if (machine.index == lost) {
                machine.process = null;
            } else if (machine.process == null) {
                machine.start();
            }
        }
    }

    private void after(long delay, Runnable action) {
        steps.add(new Step(now + delay, order++, action));
    }

    private void check(boolean holds, String otherwise) {
        if (!holds) {
            throw new AssertionError(otherwise + ", at " + now / MILLISECOND + " ms");
        }
    }

    private final class Machine {
        final int index;
        final String name;
        final double rate = 1 + (random.below(3) - 1) * 0.025;
        final long origin = random.nextLong();
        final long skew = random.delayBelow(2 * SECOND) - SECOND;
        long wallError = skew;

        /** The latest reading of the wall clock at a vote. The protocol assumes that a start is not before it. */
        long votedAt = Long.MIN_VALUE / 2;

        long lag;
        long muteUntil;
        long pausedUntil;
        long suspendedFor;
        long suspendedUntil;
        int side;
        Node process;

        Machine(int index) {
            this.index = index;
            this.name = "" + index;
        }

        Time time() {
            long ran = Math.max(now, suspendedUntil) - suspendedFor;
            return new Time(origin + (long) (ran * rate), EPOCH_MICROS + (now + wallError) / 1000);
        }

        boolean votes() {
            return index < voters.names().size();
        }

        boolean holds() {
            return process != null && process.holds();
        }

        void start() {
            wallError = Math.max(wallError, votedAt - now);
            calmAt = votes() ? Math.max(calmAt, now + wallError - skew) : calmAt;
            process = new Node(this);
            process.later(0, process::compete);
        }

        void crash(long lasting) {
            process = null;
            after(lasting, () -> {
                if (process == null && now < FAULTS_END) {
                    start();
                }
            });
        }

        void pause(long lasting) {
            if (now >= pausedUntil) {
                pausedUntil = now + lasting;
                suspendedFor += suspends ? lasting : 0;
                suspendedUntil = suspends ? pausedUntil : 0;
            }
        }

        /** Its line gets slow, and then carries nothing out any more. */
        void fade(long lasting) {
            lag = random.delayBelow(3 * SECOND);
            after(lag + SECOND, () -> muteUntil = Math.min(FAULTS_END, now + lasting));
            after(lag + SECOND + lasting, () -> lag = 0);
        }

        void setWallClock(long lasting) {
            long by = random.delayBelow(random.below(2) == 0 ? 10 * SECOND : 3600 * SECOND);
            if (suspends) {
                return;
            }
            // A voter that starts with a clock far ahead is of no use until the time has come.
            wallError = random.below(2) == 0 ? -by : votes() ? by % (20 * SECOND) : by;
            after(lasting, () -> wallError = skew);
        }

        void freeVoteOf(Machine holder) {
            if (process != null && holder.process != null && holder.side != side) {
                process.voter.onRelease(holder.name, new Release(NAME, holder.process.attempt), time(), process);
            }
        }
    }

    /** A voter and a candidate, with an application that takes the lease, works for a while and releases it. */
    private final class Node implements LeaseOutbox {
        final Machine machine;
        final Voter voter;
        final Candidate candidate;
        long request;
        long attempt;
        Time until;

        Node(Machine machine) {
            Time start = machine.time();
            this.machine = machine;
            this.candidate = new Candidate(voters, new Prng(random.nextLong()));
            this.voter = new Voter(
                    machine.name,
                    voters,
                    new Time(
                            start.nanos() - (planted == Planted.NO_WAIT_AFTER_START ? Voter.TERM : 0),
                            planted == Planted.FLOOR_STARTS_AT_ZERO ? -Voter.TERM / 1000 : start.wallMicros()));
        }

        boolean holds() {
            return until != null && machine.time().until(until) > 0;
        }

        void later(long delay, Runnable action) {
            after(delay, () -> {
                if (machine.process == this && now < machine.pausedUntil) {
                    later(machine.pausedUntil - now, action);
                } else if (machine.process == this) {
                    action.run();
                }
            });
        }

        void compete() {
            until = null;
            candidate.release(request, machine.time(), this);
            candidate.request(
                    ++request,
                    NAME,
                    (request + machine.index) % 2 == 0
                            ? Voter.TERM
                            : voters.maxTerm().toNanos(),
                    true,
                    machine.time(),
                    this);
        }

        @Override
        public void leased(long id, long token, Time end) {
            for (Machine other : machines) {
                check(other == machine || !other.holds(), "two members hold the lease");
            }
            if (until == null) {
                check(token > lastToken, "the token has not risen");
                grants++;
                later(random.delayBelow(random.below(2) == 0 ? SECOND : 12 * SECOND), () -> {
                    if (request == id) {
                        compete();
                    }
                });
            } else {
                check(token == lastToken, "a lease is renewed after another was granted");
            }
            lastToken = token;
            until = planted == Planted.TIMER_STARTS_AT_REPLY
                    ? machine.time().plus(Candidate.holdNanos(Voter.TERM))
                    : end;
            heldAgainAt = now >= calmAt ? now : heldAgainAt;
        }

        @Override
        public void lost(long id) {
            until = planted == Planted.TIMER_STARTS_AT_REPLY ? until : null;
            later(holds() ? machine.time().until(until) : 0, () -> {
                if (request == id) {
                    compete();
                }
            });
        }

        @Override
        public void send(String member, LeaseMessage message) {
            Machine to = machines.get(Integer.parseInt(member));
            if (message instanceof Propose proposal) {
                attempt = proposal.attempt();
                if (planted == Planted.MAJORITY_OF_THE_LIVE && (to.process == null || to.side != machine.side)) {
                    Vote absent = new Vote(attempt, proposal.sent(), Verdict.AGREED, 0, new Tokens(0, Long.MAX_VALUE));
                    later(0, () -> receive(member, absent));
                }
            }
            for (int copies = random.below(20) == 0 ? 2 : 1; copies > 0; copies--) {
                long late = random.below(100) < latePercent ? random.delayBelow((7 * SECOND) >> random.below(4)) : 0;
                long delay =
                        latency + random.delayBelow(latency) + Math.min(late + to.lag, Math.max(0, FAULTS_END - now));
                if (to.side == machine.side && now >= machine.muteUntil && random.below(100) >= lossPercent) {
                    after(delay, () -> {
                        Node receiver = to.process;
                        if (receiver != null) {
                            receiver.later(0, () -> receiver.receive(machine.name, message));
                        }
                    });
                }
            }
        }

        void receive(String from, LeaseMessage message) {
            switch (message) {
                case Propose proposal -> {
                    machine.votedAt = Math.max(machine.votedAt, now + machine.wallError);
                    voter.onPropose(from, proposal, machine.time(), this);
                }
                case Vote vote -> candidate.onVote(from, vote, machine.time(), this);
                case Release release -> voter.onRelease(from, release, machine.time(), this);
                case Turn turn -> candidate.onTurn(from, turn, machine.time(), this);
                default -> candidate.onFreed(NAME, machine.time(), this);
            }
        }

        @Override
        public void schedule(Timer timer) {
            later(Math.max(0, (long) ((timer.at() - machine.time().nanos()) / machine.rate) + 2), () -> {
                if (timer.at() - machine.time().nanos() > 0) {
                    schedule(timer);
                } else if (timer.kind() == Timer.Kind.OFFER) {
                    voter.onTimer(machine.time(), this);
                } else {
                    candidate.onTimer(timer, machine.time(), this);
                }
            });
        }

        @Override
        public void taken(long id) {
            throw new AssertionError("a request that waits has ended");
        }

        @Override
        public void failed(long id, String reason) {
            throw new AssertionError(reason);
        }

        @Override
        public void claimed(long id, long token, int agreed) {}

        @Override
        public void surveyed(long id, LeaseStatus status) {}

        @Override
        public void reconnect(String member) {}

        @Override
        public void stalled() {}

        @Override
        public void claimsChanged() {}
    }
}
