package dev.hearsay.node.condition;

import dev.hearsay.api.Condition;
import dev.hearsay.api.Conditions;
import dev.hearsay.api.PoolReport;
import dev.hearsay.api.internal.IntegrationConditions;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.core.Event;
import dev.hearsay.core.Reach;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.feature.Checkup;
import dev.hearsay.node.feature.Feature;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.join.Joins;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.presence.SilentMembers;
import dev.hearsay.node.request.Requests;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.runtime.PublishedView;
import dev.hearsay.node.runtime.ReachAdvice;
import dev.hearsay.node.text.Durations;
import dev.hearsay.wire.KeyFingerprint;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Offers a node's conditions to the application and to other members, and keeps those that follow from its member list. */
public final class NodeConditions implements Conditions, IntegrationConditions, Feature {
    private final FeatureContext context;
    private final ConditionList list;
    private final Supplier<String> version;
    private final Joins joins;
    private final OutgoingPackets outgoing;
    private final List<Consumer<Checkup>> checks = new CopyOnWriteArrayList<>();
    private @Nullable DampingNotices damping;
    private Reach reach = Reach.REACHED;
    private long checkedMembers = -1;
    private boolean pastFirstTurn;

    /** The checks are those of all features that have started. */
    public NodeConditions(FeatureContext context, Joins joins, Supplier<String> version, Consumer<Checkup> checks) {
        this.checks.add(checks);
        this.joins = joins;
        this.context = context;
        this.list = context.loop().conditions();
        this.version = version;
        this.outgoing = new OutgoingPackets(list);
    }

    /** Lets the node answer the doctor, and hear that it is damped. */
    public static void answer(FeatureContext context, Requests requests) {
        requests.register(
                MemberReport.REQUEST,
                request -> context.promises()
                        .ask((node, now) ->
                                context.feature(NodeConditions.class).report().encode()));
        requests.register(RequestType.of(DampingNotices.REQUEST), request -> {
            DampingNotices.onNotice(context.loop().conditions(), request.from());
            return CompletableFuture.completedFuture(new byte[0]);
        });
    }

    @Override
    public List<Condition> current() {
        return list.current();
    }

    @Override
    public void raise(String name, String detail, String remedy) {
        list.raise(kind(name), detail, remedy);
    }

    @Override
    public String remedyForSilence() {
        return SilentMembers.ifStopped("run 'hearsay force-leave NAME'");
    }

    @Override
    public void clear(String name) {
        list.clear(kind(name));
    }

    private static ConditionKind kind(String name) {
        return ConditionKind.valueOf(name.toUpperCase(Locale.ROOT));
    }

    /** Returns the list, to which the process around the node adds its own conditions. */
    public ConditionList list() {
        return list;
    }

    /** Adds a check of the driver, which runs on the loop when the doctor asks. Any thread. */
    public void addCheck(Consumer<Checkup> check) {
        checks.add(check);
    }

    /** Counts the node as cut off until it has met another member. Any thread. */
    public void expectOthers(String detail, String remedy) {
        context.loop().command(() -> {
            if (context.loop().snapshot().live() <= 1) {
                list.raiseQuietly(ConditionKind.CUT_OFF, detail, remedy);
            }
        });
    }

    @Override
    public CompletableFuture<PoolReport> examinePool() {
        CompletableFuture<PoolReport> result = context.promises().make();
        context.loop().command(() -> {
            context.loop().publish();
            new Examination(context, result).start(context.feature(NodePresence.class));
        });
        return result;
    }

    private MemberReport report() {
        MemberReport report = new MemberReport(version.get());
        report.problems.addAll(current());
        list.onExamined();
        checks.forEach(check -> check.accept(report));
        return report;
    }

    /** Adds the settings of membership itself. */
    @Override
    public void examine(Checkup checkup) {
        NodeSetup setup = context.setup();
        checkup.setting("datacenter", setup.datacenter());
        checkup.setting("profile", "a probe every " + time(setup.config().protocolPeriodNanos()));
        checkup.setting("reconnect_timeout", time(setup.config().reapFailedAfterNanos()));
        Keyring keys = context.loop().wire().keyring();
        checkup.setting("encrypt_key", keys == null ? "none" : "fingerprint " + KeyFingerprint.of(keys.primary()));
        SeedChecks.examine(joins.outcomes(), context.loop().snapshot(), checkup);
    }

    private static String time(long nanos) {
        return Durations.text(Duration.ofNanos(nanos));
    }

    @Override
    public void addFigures(Map<String, Object> figures) {
        list.addFigures(figures);
        figures.put("hearsay.version", version.get());
    }

    @Override
    public void onEvents(List<Event> events) {
        PublishedView view = context.loop().snapshot();
        for (Event event : events) {
            switch (event) {
                case Event.ReachChanged changed -> {
                    reach = changed.reach();
                    ReachAdvice.tell(context.name(), changed, view.live(), list);
                }
                case Event.MemberDamped damped
                when !context.setup().bare() -> {
                    damping = damping == null ? new DampingNotices(context) : damping;
                    damping.onDamped(damped.member().name());
                }
                case Event.MergeRefused refused ->
                    list.observe(
                            ConditionKind.FOREIGN_CLUSTER,
                            "does not merge with the cluster of '" + refused.node() + "' at " + refused.address() + ": "
                                    + refused.reason(),
                            "check the seeds and the datacenter of both sides. If that address was a failed member's, "
                                    + SilentMembers.ifStopped("force-leave it"));
                case Event.NameConflict conflict
                when conflict.member().name().equals(context.name()) ->
                    list.observe(
                            ConditionKind.NAME_CONFLICT,
                            "the process at " + conflict.claimant() + " claims this member's name",
                            "give each member its own name");
                default -> {}
            }
        }
        checkMembers();
    }

    @Override
    public void onTurnEnd() {
        // The first view is published after the first turn.
        if (pastFirstTurn && !context.setup().tcp()) {
            outgoing.check(context.loop().snapshot());
        }
        pastFirstTurn = true;
        // A node hears no event about its own start.
        if (checkedMembers < 0 && !context.setup().datacenter().isEmpty()) {
            checkMembers();
        }
    }

    private void checkMembers() {
        PublishedView view = context.loop().snapshot();
        if (view.version() != checkedMembers) {
            checkedMembers = view.version();
            if (view.live() > 1 && reach != Reach.ALONE) {
                list.clear(ConditionKind.CUT_OFF);
                list.clear(ConditionKind.KEY_REFUSED);
            }
            if (!context.setup().datacenter().isEmpty()) {
                checkDatacenters(view);
            }
        }
    }

    private void checkDatacenters(PublishedView view) {
        String own = context.setup().datacenter();
        for (Member member : view.members().subList(0, view.live())) {
            String other = Trailer.datacenter(member.meta());
            if (!other.isEmpty() && !other.equals(own)) {
                list.raise(
                        ConditionKind.DATACENTERS_MIXED,
                        "member '" + member.name() + "' of datacenter '" + other
                                + "' shares keys and services with this member of '" + own + "'",
                        "give all members one datacenter, or set allow_mixed_datacenters on all");
                return;
            }
        }
        list.clear(ConditionKind.DATACENTERS_MIXED);
    }
}
