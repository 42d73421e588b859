package dev.hearsay.node.presence;

import dev.hearsay.api.internal.UnlistedMembers;
import dev.hearsay.api.message.RequestHandler;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.presence.Absence.State;
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives each member its {@link Presence}, and dials members to find out more. On the loop, unless stated otherwise. */
public final class NodePresence implements Feature, UnlistedMembers {
    /** In protocol periods. Membership needs eight to notice that it is alone. */
    private static final int MARGIN_PERIODS = 10;

    /** The dials of one member since it last answered pings. */
    private static final class Dials {
        long lastAt;
        boolean refused;
    }

    private final FeatureContext context;
    private final NodeLoop loop;
    private final Absences absences;
    private final Absentees absentees;
    private final Firewalls firewalls;
    private final Briefings briefings;
    private final SplitWatch doubts;
    private final Map<String, Dials> dials = new TreeMap<>();

    /** The processes whose restart matters. One that is too quick for a verdict only updates the member. */
    private final Map<String, Member> watched = new TreeMap<>();

    private final List<Consumer<String>> endSubscribers = new CopyOnWriteArrayList<>();
    private final List<Consumer<String>> restartSubscribers = new CopyOnWriteArrayList<>();
    private final List<Runnable> doubtSubscribers = new CopyOnWriteArrayList<>();

    /** Hears of each refused dial during this member's stop; null before that. */
    private @Nullable Consumer<String> stop;

    /** Starts nothing. Any thread. */
    public NodePresence(FeatureContext context, Joins joins) {
        this.context = context;
        this.loop = context.loop();
        long margin = MARGIN_PERIODS * context.setup().config().protocolPeriodNanos();
        this.absences = new Absences(margin);
        this.absentees = new Absentees(context, absences, margin);
        this.firewalls = new Firewalls(context, absences, this);
        this.briefings = new Briefings(context, absentees);
        this.doubts = new SplitWatch(loop, absences, absentees, margin, this);
        joins.onCompleteList(this::onList);
    }

    /** Returns a member's state. */
    public Presence of(String name) {
        boolean refused = absences.is(name, State.REFUSED) && (stop == null || refuses(name));
        return refused || isDropped(name) ? Presence.ENDED : listed(name);
    }

    /** Returns what the member list alone shows. An unlisted member is silent: it may have failed before this one joined. */
    public Presence listed(String name) {
        Member member = loop.member(name);
        return member == null ? Presence.SILENT : Presence.of(ApiConversion.toApi(member));
    }

    /** Returns whether the member's machine has refused a dial, even if the member has missed no ping yet. */
    public boolean refuses(String name) {
        Dials known = dials.get(name);
        return known != null && known.refused;
    }

    /** Returns whether a member has failed, and a complete list no longer has it or another member has its address. */
    public boolean isDropped(String name) {
        Member member = loop.member(name);
        return absences.is(name, State.DROPPED)
                && (member == null || !member.claimed().live());
    }

    /** Returns whether another process has the name of this one. */
    public boolean hasRestarted(Member former) {
        Member listed = loop.member(former.name());
        return listed != null && isOtherProcess(former, listed);
    }

    private static boolean isOtherProcess(Member former, Member later) {
        return !ApiConversion.process(later).isSame(ApiConversion.process(former));
    }

    /** Returns the members, listed or not, that share state, miss pings, and have not ended. */
    public List<String> absentees() {
        return absentees.all().stream()
                .map(Absentee::name)
                .filter(name -> of(name) != Presence.ENDED)
                .toList();
    }

    /** Returns the {@link #absentees} that this member knows only from older members. */
    public List<String> unlistedAbsentees() {
        return absentees().stream().filter(name -> loop.member(name) == null).toList();
    }

    /** Any thread. */
    @Override
    public List<String> names() {
        return absences.names(
                each -> each.told != null && each.state == State.FAILED && each.forgetAt - loop.nanoTime() > 0);
    }

    /** Older members remember a silent one for {@code reapFailedAfter}. Any thread. */
    @Override
    public Duration silenceOf(String member) {
        Absence absence = absences.get(member);
        if (absence == null || absence.told == null || !absence.isMissing()) {
            return Duration.ZERO;
        }
        long since = absence.forgetAt - context.setup().config().reapFailedAfterNanos();
        return Duration.ofNanos(Math.max(0, loop.nanoTime() - since));
    }

    /** Returns whether a member that shares state misses pings, even one that is unlisted or refuses connections. */
    public boolean missesAnyone() {
        return absentees.any();
    }

    /** Returns the listed members that have failed, and are not dropped. Any thread. */
    private List<String> missing() {
        return absences.names(each -> each.told == null && each.isMissing());
    }

    /** Returns what this member cannot tell at present. Any thread. */
    public PossibleSplit possibleSplit() {
        return doubts.present();
    }

    /** Runs the action on the loop after each change of the {@link #possibleSplit}. Any thread may subscribe. */
    public void onPossibleSplit(Runnable action) {
        doubtSubscribers.add(action);
    }

    /**
     * Dials a member's last address, unless the previous dial is more recent than the pause. If the member has ended,
     * {@link #onEnded} tells. A refusal has the failure detector probe a member that has no verdict yet.
     */
    public void dial(String name, long pauseNanos) {
        Member member = loop.member(name);
        Absentee told = absences.told(name);
        Address address = member != null ? member.address() : told != null ? told.address() : null;
        Dials earlier = dials.get(name);
        if (address == null || (earlier != null && loop.nanoTime() - earlier.lastAt < pauseNanos)) {
            return;
        }
        Dials current = dials.computeIfAbsent(name, any -> new Dials());
        current.lastAt = loop.nanoTime();
        Runnable refused = () -> {
            if (dials.get(name) == current) {
                onRefused(name, address, current);
            }
        };
        Member successor = successorOf(name, address);
        if (successor != null) {
            askSuccessor(name, successor, current);
        }
        if (isDropped(name) || (member == null && of(name) == Presence.ENDED)) {
            loop.execute(() -> tellEnded(name));
        } else if (address.equals(loop.snapshot().self().address()) && !name.equals(context.name())) {
            // This process would accept the connection, so the other one no longer listens.
            loop.execute(refused);
        } else {
            context.links().probe(name, address, () -> firewalls.forget(name), refused);
        }
    }

    /** Returns the member that is listed as alive at the address of a failed one, or null. It may be this one. */
    private @Nullable Member successorOf(String name, Address address) {
        Member failed = loop.member(name);
        Absence absence = absences.get(name);
        if (absence == null
                || !absence.isMissing()
                || (failed != null && failed.claimed().live())) {
            return null;
        }
        return loop.snapshot().members().stream()
                .filter(each ->
                        each.claimed() == MemberState.ALIVE && each.address().equals(address))
                .findFirst()
                .orElse(null);
    }

    /** Two processes cannot listen at one address. The list may be stale, so only an answer shows which is the later one. */
    private void askSuccessor(String name, Member successor, Dials current) {
        CompletableFuture<byte[]> answer = successor.name().equals(context.name())
                ? CompletableFuture.completedFuture(new byte[0])
                : context.request(successor.name(), Absentee.REQUEST, Absentee.encode(List.of()));
        context.whenDone(answer, (reply, failure) -> {
            Member present = successorOf(name, successor.address());
            if (failure == null
                    && dials.get(name) == current
                    && present != null
                    && present.name().equals(successor.name())) {
                absences.drop(name);
                onDropped(List.of(name));
            }
        });
    }

    private void onRefused(String name, Address address, Dials current) {
        Member member = loop.member(name);
        current.refused = true;
        boolean live = member != null && member.claimed().live();
        boolean ended = !firewalls.mayHaveRefused(name, address) && !live;
        absences.setRefused(name, ended);
        if (live) {
            loop.turn((node, now, out) -> node.probe(name, now, out));
        } else if (ended) {
            doubts.review();
        }
        if (stop != null) {
            stop.accept(name);
        }
        tellEnded(name);
    }

    /**
     * Dials each failed member in doubt once, because look-ups list its instances until this member has the evidence
     * itself. A few dials are open at a time. A refusal lets the next begin, and silence does so after the patience.
     */
    void dialDoubted(long patienceNanos) {
        long open = dials.values().stream()
                .filter(each -> !each.refused && loop.nanoTime() - each.lastAt < patienceNanos)
                .count();
        possibleSplit().members().stream()
                .filter(name -> stop == null && !dials.containsKey(name) && hasFailedWithState(name))
                .limit(Math.max(0, Briefings.FANOUT - open))
                .toList()
                .forEach(name -> dial(name, 0));
    }

    void onDoubtChanged() {
        briefings.onPossibleSplit();
        doubtSubscribers.forEach(Runnable::run);
    }

    private boolean hasFailedWithState(String name) {
        Member member = loop.member(name);
        return member != null && member.claimed() == MemberState.DEAD && Absentees.isAbsent(member);
    }

    /** Refusals that have not counted may count now. */
    void dialRefusingAgain() {
        dials.keySet().stream()
                .filter(name -> refuses(name) && of(name) != Presence.ENDED)
                .toList()
                .forEach(name -> dial(name, 0));
    }

    private void onList(String list, List<Address> answer) {
        absentees.forgetOutdated();
        List<String> dropped = absences.onList(
                list, answer, loop.snapshot().self(), loop.snapshot().members(), loop.nanoTime());
        if (!dropped.isEmpty()) {
            onDropped(dropped);
        }
    }

    private void onDropped(List<String> names) {
        doubts.review();
        briefings.onDropped();
        names.forEach(this::tellEnded);
    }

    private void tellEnded(String name) {
        if (of(name) == Presence.ENDED) {
            endSubscribers.forEach(subscriber -> subscriber.accept(name));
        }
    }

    /**
     * Tells the subscriber the name whenever a dial or a complete list shows that a member has ended, whoever has asked for
     * that dial. The member list tells of a leave. Any thread may subscribe.
     *
     * @return ends the subscription
     */
    public Runnable onEnded(Consumer<String> subscriber) {
        endSubscribers.add(subscriber);
        return () -> endSubscribers.remove(subscriber);
    }

    /** Tells the subscriber the name when a {@linkplain #watch watched} member has a new process. Any thread may subscribe. */
    public void onRestarted(Consumer<String> subscriber) {
        restartSubscribers.add(subscriber);
    }

    /** Watches a listed member for restarts, until the member list forgets it. */
    public void watch(String name) {
        Member member = loop.member(name);
        if (member != null) {
            watched.putIfAbsent(name, member);
        }
    }

    /**
     * Prepares this member's stop. Ignores earlier refusals: a process may since have started there, beyond a split.
     *
     * @param onRefusal gets the name after each refused dial. That is no evidence of an end
     */
    public void beginStop(Consumer<String> onRefusal) {
        stop = onRefusal;
        dials.clear();
    }

    /** Returns who is absent, for a newcomer's {@link #learn}. */
    public byte[] briefing() {
        return Absentee.encode(briefings.content());
    }

    /** Registers the handler by which this member learns who is absent. Any thread. */
    public void answer(
            BiConsumer<RequestType<byte[], byte[]>, RequestHandler<byte[], CompletionStage<byte[]>>> register) {
        register.accept(Absentee.REQUEST, request -> learn(request.payload()));
    }

    /** Takes the absentees that another member has named, in a later turn. Any thread. */
    public CompletableFuture<byte[]> learn(byte[] payload) {
        List<Absentee> told = Absentee.decode(payload);
        loop.command(() -> {
            absentees.learn(told);
            told.stream()
                    .filter(each -> successorOf(each.name(), each.address()) != null)
                    .forEach(each -> dial(each.name(), 0));
            doubts.review();
        });
        return CompletableFuture.completedFuture(new byte[0]);
    }

    @Override
    public void onEvents(List<Event> events) {
        List<Event.MemberEvent> changes = new ArrayList<>();
        for (Event event : events) {
            switch (event) {
                case Event.ReachChanged reach -> doubts.onReach(reach.reach() == Reach.ALONE);
                case Event.MemberEvent change -> {
                    changes.add(change);
                    reviewDials(change);
                }
                default -> {}
            }
        }
        if (!changes.isEmpty()) {
            absences.onEvents(changes, loop.snapshot().live(), loop.nanoTime());
            if (loop.snapshot().live() <= Briefings.FANOUT && !missing().isEmpty()) {
                // The earlier verdicts of a large loss have left the dials to members that have failed since.
                loop.command(() -> missing().stream()
                        .filter(name -> !dials.containsKey(name))
                        .forEach(this::dialIfSilent));
            }
            boolean duringLoss = absences.openLoss(loop.nanoTime()) != null;
            for (Event.MemberEvent change : changes) {
                onChange(change, duringLoss);
            }
        }
        if (!changes.isEmpty() || events.stream().anyMatch(Event.ReachChanged.class::isInstance)) {
            doubts.review();
        }
    }

    private void onChange(Event.MemberEvent change, boolean duringLoss) {
        Member member = change.member();
        Member former = change instanceof Event.MemberReaped
                ? watched.remove(member.name())
                : watched.replace(member.name(), member);
        boolean restarted = former != null && isOtherProcess(former, member);
        if (briefings.onEvent(change, restarted, duringLoss)) {
            watched.putIfAbsent(member.name(), member);
        }
        if (change instanceof Event.MemberJoined && briefings.isChosenFor(member, Briefings.FANOUT)) {
            for (String name : absences.failedAt(member.address())) {
                loop.command(() -> dial(name, 0));
            }
        }
        if (restarted) {
            restartSubscribers.forEach(subscriber -> subscriber.accept(member.name()));
        }
    }

    private void reviewDials(Event.MemberEvent change) {
        String name = change.member().name();
        if (change instanceof Event.MemberReaped || change.member().claimed() == MemberState.ALIVE) {
            dials.remove(name);
            firewalls.forget(name);
        } else if (change.member().claimed() == MemberState.LEFT) {
            firewalls.forget(name);
        } else {
            loop.command(() -> dialIfSilent(name));
        }
    }

    private void dialIfSilent(String name) {
        Member member = loop.member(name);
        boolean silent =
                member != null && (member.claimed() == MemberState.SUSPECT || member.claimed() == MemberState.DEAD);
        // Nobody may need the evidence before the address has vanished with its pod.
        boolean collects =
                member != null && hasFailedWithState(name) && briefings.isChosenFor(member, Briefings.FANOUT);
        if (silent && of(name) != Presence.ENDED && (firewalls.onSilent(name) || refuses(name) || collects)) {
            dial(name, 0);
        }
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        figures.put("hearsay.members_missing", (long) missing().size());
    }
}
