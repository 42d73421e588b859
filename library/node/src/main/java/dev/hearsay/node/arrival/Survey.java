package dev.hearsay.node.arrival;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestTimeoutException;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.core.Prng;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.arrival.Status.Kind;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.join.SeedOutcome;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.node.runtime.SeedAnswer;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Asks the members that a newcomer has met for their {@link Status}. It begins with one seed, which is enough in a running
 * cluster, and widens with each answer and with time. On the loop.
 *
 * <p>In a large pool, the sample is the seeds and the oldest processes. Those are the most likely to be ready, and later
 * arrivals do not change them. If many members start together, the oldest ask each other and bootstrap, while the
 * latecomers ask few and wait. A young member may be the only one that is ready, so a long wait adds members at random.
 */
final class Survey {
    /** The size of the sample. A newcomer that has found a ready member says so, which makes a miss unlikely. */
    private static final int MAX_MEMBERS = 32;

    /** The most seeds, and the most members at random, that displace older ones. A guess. */
    private static final int MAX_SEEDS = 16;

    private static final int MAX_RANDOM = 8;

    /** How often one more question may be open. Each costs a link, so haste would overload members that start together. */
    private static final long WIDEN_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A latecomer first waits for so many starting members. A guess. */
    private static final int AWAITED = 2;

    /** It waits for twice as many after each such time. A guess. */
    private static final long DOUBLING_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Runnable onAnswer;
    private final Map<String, Status> answers = new TreeMap<>();
    private final Set<String> pending = new TreeSet<>();
    private final Set<String> timedOut = new TreeSet<>();
    private List<Member> sample = List.of();
    private long version = -1;
    private Set<String> joined = Collections.emptySet();

    /** The addresses of the seeds that count as answered. Those that were members already have had no join. */
    private Set<String> answering = Collections.emptySet();

    private long randomMembers;

    /** Since when the sample has had members. */
    private long metAt;

    /** Whom a latecomer asks again next. */
    private int turn;

    /** Whether the sample is full of processes that are older than this one. */
    private boolean latecomer;

    Survey(FeatureContext context, Runnable onAnswer) {
        this.context = context;
        this.loop = context.loop();
        this.onAnswer = onAnswer;
    }

    /** Follows the member list. If any member has state for this one, only those count. */
    void update(List<SeedOutcome> seeds) {
        Set<String> admitting = joinedAddresses(seeds.stream().filter(SeedOutcome::tried));
        Set<String> known = joinedAddresses(seeds.stream());
        metAt = sample.isEmpty() ? loop.nanoTime() : metAt;
        long random = Math.min(doublings(), MAX_RANDOM);
        if (version == loop.snapshot().version()
                && admitting.equals(joined)
                && known.equals(answering)
                && random == randomMembers) {
            return;
        }
        version = loop.snapshot().version();
        joined = admitting;
        answering = known;
        randomMembers = random;
        sample.stream().filter(this::hasRestarted).forEach(former -> answers.remove(former.name()));
        List<Member> others = loop.snapshot().members().stream()
                .filter(member -> member.state().live() && !member.name().equals(context.name()))
                .toList();
        List<Member> sharing = others.stream().filter(this::sharesState).toList();
        List<Member> candidates = sharing.isEmpty() ? others : sharing;
        Member self = requireNonNull(loop.member(context.name()));
        Comparator<Member> oldestFirst = oldestFirst(self);
        List<Member> oldest =
                candidates.stream().sorted(oldestFirst).limit(MAX_MEMBERS).toList();
        latecomer = oldest.size() == MAX_MEMBERS && oldestFirst.compare(oldest.get(MAX_MEMBERS - 1), self) < 0;
        Set<String> taken = new HashSet<>();
        sample = Stream.of(
                        candidates.stream().filter(this::hasJoined),
                        shuffled(candidates.stream().filter(this::isSeed)).limit(MAX_SEEDS),
                        shuffled(candidates.stream()).limit(randomMembers),
                        shuffled(oldest.stream()))
                .flatMap(part -> part)
                .filter(member -> taken.add(member.name()))
                .limit(MAX_MEMBERS)
                .toList();
        answers.keySet().retainAll(members());
        timedOut.retainAll(members());
    }

    private static Set<String> joinedAddresses(Stream<SeedOutcome> seeds) {
        return seeds.filter(seed -> seed.kind() == SeedAnswer.JOINED)
                .map(seed -> seed.result().address())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    boolean isLatecomer() {
        return latecomer;
    }

    /** Puts off the widening by that time. */
    void postpone(long nanos) {
        metAt = Math.min(metAt + nanos, loop.nanoTime());
    }

    private long doublings() {
        return Math.min((loop.nanoTime() - metAt) / DOUBLING_NANOS, MAX_MEMBERS);
    }

    /** Incarnations begin at a process's start time, and are compared around a circle. */
    private static Comparator<Member> oldestFirst(Member self) {
        return Comparator.comparingInt((Member member) -> (int) (member.incarnation() - self.incarnation()))
                .thenComparing(Member::name);
    }

    /** Each newcomer has its own order, so that many do not ask the same members. */
    private Stream<Member> shuffled(Stream<Member> members) {
        long salt = (long) context.name().hashCode() << 32;
        return members.sorted(
                Comparator.comparingLong(member -> Prng.mix(salt + member.name().hashCode())));
    }

    private boolean isSeed(Member member) {
        return answering.contains(member.address().toString());
    }

    private boolean sharesState(Member member) {
        return context.setup().state().enabled()
                && Trailer.decode(member.meta()).capabilities().contains(Capability.STATE);
    }

    /** Returns whether this member's own join through that member has succeeded. */
    boolean hasJoined(Member member) {
        return joined.contains(member.address().toString());
    }

    List<String> members() {
        return sample.stream().map(Member::name).toList();
    }

    /** Returns the process that has one of the names of {@link #members}. */
    Member member(String name) {
        return sample.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns whether another process has the member's name. That process has neither its status nor its state. */
    boolean hasRestarted(Member former) {
        return context.feature(NodePresence.class).hasRestarted(former);
    }

    List<Evidence.Answer> answers() {
        return members().stream()
                .map(name -> new Evidence.Answer(name, lastAnswer(name), timedOut.contains(name)))
                .toList();
    }

    private @Nullable Kind lastAnswer(String member) {
        Status status = answers.get(member);
        return status == null ? null : status.kind();
    }

    /** Returns whether the member may hold more shared state than this one. */
    boolean hasMoreRoom(String member) {
        Status status = answers.get(member);
        return status == null
                || status.maxEntries() > context.setup().state().maxEntries()
                || status.maxBytes() > context.setup().state().maxBytes();
    }

    /**
     * Asks members that have not answered.
     *
     * @param joining whether a seed's reply is due. News of other newcomers can overtake it, but the seed is the one to ask
     */
    void askNew(boolean joining) {
        long width = (joining && joined.isEmpty() ? 0 : 1) + (loop.nanoTime() - metAt) / WIDEN_NANOS;
        for (Member member : sample) {
            if (pending.size() < width + answers.size() && !answers.containsKey(member.name()) && !awaitsEnough()) {
                ask(member);
            }
        }
    }

    /** Returns whether this is a latecomer that has found the cluster starting or slow, and has enough members to wait for. */
    private boolean awaitsEnough() {
        if (!latecomer) {
            return false;
        }
        List<Evidence.Answer> known = answers();
        long awaited = known.stream()
                .filter(answer -> answer.isStarting() || answer.timedOut() || pending.contains(answer.name()))
                .count();
        return awaited >= (long) AWAITED << doublings()
                && known.stream().anyMatch(answer -> answer.isStarting() || answer.timedOut());
    }

    /** Asks all members that have not answered. */
    void askAll() {
        sample.stream().filter(member -> !answers.containsKey(member.name())).forEach(this::ask);
    }

    /**
     * After a pause: asks again those that have answered, and returns how many. A waiting latecomer asks a few in turn,
     * because the oldest become ready together.
     */
    int askAgain() {
        List<Member> due = new ArrayList<>(sample);
        due.removeIf(member -> !answers.containsKey(member.name()));
        if (due.size() > AWAITED && awaitsEnough()) {
            turn += AWAITED;
            Collections.rotate(due, turn);
            due = due.subList(0, AWAITED);
        }
        due.forEach(this::ask);
        return due.size();
    }

    private void ask(Member member) {
        if (pending.add(member.name())) {
            var answer = Promises.outcome(context.request(member.name(), Status.REQUEST, new byte[0]))
                    .thenApply(Status::decode);
            context.whenDone(answer, (status, failure) -> {
                Throwable cause = failure == null ? null : Promises.cause(failure);
                if (cause == null) {
                    onStatus(member, status);
                } else if (cause instanceof UnsupportedMemberException || cause instanceof NoHandlerException) {
                    // A member without a life cycle, such as Serf, is ready.
                    onStatus(member, new Status(Kind.READY, 0));
                } else {
                    record(member, new Status(Kind.UNKNOWN, 0), cause instanceof RequestTimeoutException);
                }
            });
        }
    }

    /** A member that knows more members may have met the cluster since this one joined it. */
    private void onStatus(Member member, Status status) {
        int live = loop.snapshot().live();
        if (status.live() > live && live <= MAX_MEMBERS && lastAnswer(member.name()) != status.kind()) {
            loop.rejoin(member.address(), true, outcome -> record(member, status, false));
        } else {
            record(member, status, false);
        }
    }

    private void record(Member asked, Status status, boolean isTimeout) {
        String member = asked.name();
        if (isTimeout) {
            timedOut.add(member);
        } else {
            timedOut.remove(member);
        }
        pending.remove(member);
        Kind last = lastAnswer(member);
        // Silence does not take back a sign that a cluster exists.
        boolean stands = status.kind() == Kind.UNKNOWN && (last == Kind.REFUSED || last == Kind.STALLED);
        if (members().contains(member) && !stands && !hasRestarted(asked)) {
            answers.put(member, status);
        }
        loop.command(onAnswer);
    }
}
