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
import dev.hearsay.node.runtime.ApiConversion;
import dev.hearsay.node.runtime.NodeLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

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
    private final Briefings briefings;
    private final Doubts doubts;
    private final Map<String, Dials> dials = new TreeMap<>();
    private final List<Consumer<String>> subscribers = new CopyOnWriteArrayList<>();
    private final List<Runnable> doubtSubscribers = new CopyOnWriteArrayList<>();
    private volatile long missingCount;
    private volatile Map<String, Long> unlistedSince = Collections.emptyMap();

    /** Starts nothing. Any thread. */
    public NodePresence(FeatureContext context, Joins joins) {
        this.context = context;
        this.loop = context.loop();
        long margin = MARGIN_PERIODS * context.setup().config().protocolPeriodNanos();
        this.absences = new Absences(margin);
        this.absentees = new Absentees(context, joins, absences);
        this.briefings = new Briefings(context, absentees);
        this.doubts = new Doubts(loop, absences, absentees, margin, () -> doubtSubscribers.forEach(Runnable::run));
        onDoubt(briefings::onDoubt);
    }

    /** Returns a member's state. */
    public Presence of(String name) {
        Member member = loop.member(name);
        // A refusal alone proves nothing, because a firewall or a dead proxy refuses connections too.
        boolean ended = refuses(name) && (member == null || member.claimed() != MemberState.ALIVE);
        return ended ? Presence.ENDED : listed(name);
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

    /** Returns whether a member has failed, and the cluster does not expect the member back. */
    public boolean isReplaced(String name) {
        return absentees.isReplaced(name);
    }

    /** Returns the members, listed or not, that share state, miss pings, and have neither ended nor been replaced. */
    public List<String> absentees() {
        return absentees.all().stream()
                .map(Absentee::name)
                .filter(name -> of(name) != Presence.ENDED && !isReplaced(name))
                .toList();
    }

    /** Returns the {@link #absentees} that this member knows only from older members. */
    public List<String> unlistedAbsentees() {
        return absentees().stream().filter(name -> loop.member(name) == null).toList();
    }

    /** Any thread. */
    @Override
    public Duration silenceOf(String member) {
        Long since = unlistedSince.get(member);
        return since == null ? Duration.ZERO : Duration.ofNanos(Math.max(0, loop.nanoTime() - since));
    }

    /** Returns whether a member that shares state misses pings, even one that is unlisted or counts as replaced. */
    public boolean missesAnyone() {
        return absentees.any();
    }

    /** Returns the listed members since whose failure the cluster has not regained its size. */
    public List<String> missing() {
        return absences.missing().stream()
                .filter(name -> loop.member(name) != null)
                .toList();
    }

    /** Returns what this member cannot tell at present. Any thread. */
    public Doubt doubt() {
        return doubts.present();
    }

    /** Runs the action on the loop after each change of the {@link #doubt}. Any thread may subscribe. */
    public void onDoubt(Runnable action) {
        doubtSubscribers.add(action);
    }

    /**
     * Dials a member's last address, unless the previous dial is more recent than the pause. A refusal goes to all
     * subscribers, and has the failure detector probe a member that is still listed as alive. Silence shows nothing.
     */
    public void dial(String name, long pauseNanos) {
        Member member = loop.member(name);
        Absentee told = absentees.unlisted(name);
        Address address = member != null ? member.address() : told != null ? told.address() : null;
        Dials earlier = dials.get(name);
        if (address == null || (earlier != null && loop.nanoTime() - earlier.lastAt < pauseNanos)) {
            return;
        }
        Dials current = dials.computeIfAbsent(name, any -> new Dials());
        current.lastAt = loop.nanoTime();
        context.links().probe(name, address, () -> {
            if (dials.get(name) == current) {
                current.refused = true;
                onRefused(name);
            }
        });
    }

    private void onRefused(String name) {
        Member member = loop.member(name);
        if (member != null && member.claimed() == MemberState.ALIVE) {
            loop.turn((node, now, out) -> node.probe(name, now, out));
        }
        subscribers.forEach(subscriber -> subscriber.accept(name));
    }

    /**
     * Tells the subscriber the name after each refused dial, whoever has asked for that dial. Any thread may subscribe.
     *
     * @return ends the subscription
     */
    public Runnable onRefusal(Consumer<String> subscriber) {
        subscribers.add(subscriber);
        return () -> subscribers.remove(subscriber);
    }

    /**
     * Prepares this member's stop. Forgets earlier refusals, because a process may since have started at such an address
     * beyond a split. Completes when the newest members know the absentees, or after a second, and never fails.
     */
    public CompletableFuture<Void> beginStop() {
        dials.clear();
        return briefings.tellNewest();
    }

    /** Tells a newcomer who is absent. Completes when the newcomer knows, or after a second, and never fails. */
    public CompletableFuture<Void> brief(String newcomer) {
        return briefings.tell(newcomer);
    }

    /** Registers the handlers by which this member learns who is absent. Any thread. */
    public void answer(
            BiConsumer<RequestType<byte[], byte[]>, RequestHandler<byte[], CompletionStage<byte[]>>> register) {
        register.accept(Absentee.REQUEST, request -> learn(request.payload(), false));
        register.accept(Absentee.REPLACED, request -> learn(request.payload(), true));
    }

    private CompletableFuture<byte[]> learn(byte[] payload, boolean replaced) {
        List<Absentee> told = Absentee.decode(payload);
        loop.command(() -> {
            absentees.learn(told, replaced);
            doubts.review();
            unlistedSince = absentees.unlistedSince();
        });
        return CompletableFuture.completedFuture(new byte[0]);
    }

    @Override
    public void onEvents(List<Event> events) {
        List<Event.MemberEvent> changes = new ArrayList<>();
        for (Event event : events) {
            if (event instanceof Event.ReachChanged reach) {
                doubts.onReach(reach.reach() == Reach.ALONE);
            } else if (event instanceof Event.MemberEvent change) {
                changes.add(change);
                absentees.onListed(change.member().name());
                if (change instanceof Event.MemberReaped || change.member().claimed() == MemberState.ALIVE) {
                    dials.remove(change.member().name());
                }
            }
        }
        if (!changes.isEmpty()) {
            absences.onEvents(changes, loop.snapshot().live(), loop.nanoTime());
            missingCount = missing().size();
            unlistedSince = absentees.unlistedSince();
            boolean duringLoss = absences.openLoss(loop.nanoTime()) != null;
            changes.forEach(change -> briefings.onEvent(change, duringLoss));
        }
        if (!changes.isEmpty() || events.stream().anyMatch(Event.ReachChanged.class::isInstance)) {
            doubts.review();
        }
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        figures.put("hearsay.members_missing", missingCount);
    }
}
