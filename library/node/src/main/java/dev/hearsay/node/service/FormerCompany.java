package dev.hearsay.node.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeLifecycle;
import dev.hearsay.node.presence.NodePresence;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The members that this one was with before its restart, for as long as it lacks a catalog. That ends with another
 * member's state. But if it had members in doubt, and those are neither outnumbered nor replaced, the other member must
 * {@linkplain #knowsBetter know better}: members that restart together on one side of a split are equally ignorant, and
 * so are those that join them. Other unlisted names are no sign of a split: containers return under new names, and a
 * cluster may restart with fewer members. On the loop, unless said otherwise.
 */
final class FormerCompany {
    /** Names lost members, one per line. The reply is 1 if {@link #knowsBetter} holds, otherwise 0. */
    static final RequestType<byte[], byte[]> HAS_CATALOG =
            RequestType.of("hearsay.has-catalog").withTimeout(Duration.ofSeconds(2));

    /** Other members do not announce that they have found a catalog, so one is asked after each pause. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** How many lost members a request names. */
    private static final int MAX_ASKED = 16;

    private static final int MAX_REAPED = 1024;

    private final FeatureContext context;

    /** The members that this one has last removed from its list, oldest first. Any thread. */
    private final Queue<String> reaped = new ConcurrentLinkedQueue<>();

    private volatile Supplier<List<String>> former = List::of;
    private volatile Predicate<String> wasInDoubt = name -> false;
    private volatile Runnable onCatalog = () -> {};
    private boolean fetches;
    private boolean asks;
    private int asked;

    FormerCompany(FeatureContext context) {
        this.context = context;
    }

    /** Any thread. */
    void expect(Supplier<List<String>> names, Predicate<String> inDoubt, Runnable then) {
        wasInDoubt = inDoubt;
        onCatalog = then;
        former = names;
        context.loop().command(this::seekCatalog);
    }

    /** Returns whom this member waits for, first those that were in doubt; none if it has a catalog. Any thread. */
    List<String> awaited() {
        List<String> names = former.get();
        List<String> unlisted = unlisted(names);
        if (unlisted.isEmpty()) {
            return names;
        }
        return unlisted.stream()
                .sorted(Comparator.comparing(name -> !wasInDoubt.test(name)))
                .toList();
    }

    void onReaped(String name) {
        reaped.add(name);
        if (reaped.size() > MAX_REAPED) {
            reaped.remove();
        }
    }

    /**
     * Returns whether this member has a catalog that accounts for the lost members of a request. It must have heard of
     * one of them, or have founded its cluster on purpose. Otherwise it may know only what the asking side knows.
     * Any thread.
     */
    boolean knowsBetter(byte[] request) {
        NodeLifecycle lifecycle = context.lifecycle();
        if (!lifecycle.hasSettled() || !former.get().isEmpty()) {
            return false;
        }
        return (lifecycle.founded() && !lifecycle.hasBootstrappedUnasked())
                || new String(request, UTF_8).lines().limit(MAX_ASKED).anyMatch(this::hasHeardOf);
    }

    private boolean hasHeardOf(String name) {
        return context.members().find(name).isPresent()
                || context.feature(NodePresence.class).doubt().members().contains(name)
                || wasInDoubt.test(name)
                || reaped.contains(name);
    }

    private List<String> unlisted(List<String> names) {
        return names.stream()
                .filter(name -> context.members().find(name).isEmpty())
                .toList();
    }

    void seekCatalog() {
        List<String> names = former.get();
        if (names.isEmpty() || fetches || context.loop().snapshot().live() <= 1) {
            return;
        }
        List<String> sources = sources(new TreeSet<>(names));
        if (sources.isEmpty()) {
            return;
        }
        List<String> lost = unlisted(names).stream().filter(wasInDoubt).toList();
        long known = names.stream().filter(this::isLive).count();
        long strangers = context.loop().snapshot().live() - 1 - known;
        if (lost.size() <= Math.max(known, strangers)) {
            // A stranger may be this member's own predecessor, whose failure is not yet known.
            fetch(sources.get(sources.size() - 1));
        } else if (!asks) {
            ask(sources.get(Math.floorMod(asked++, sources.size())), lost);
        }
    }

    /** Returns the other live members, or those with shared state if there are any. Strangers are likelier to know more. */
    private List<String> sources(Set<String> known) {
        List<ClusterMember> others = context.members().all().stream()
                .filter(member -> member.status().live() && !member.name().equals(context.name()))
                .toList();
        boolean anyShares = others.stream().anyMatch(FormerCompany::sharesState);
        return others.stream()
                .filter(member -> sharesState(member) == anyShares)
                .map(ClusterMember::name)
                .sorted(Comparator.comparing(known::contains))
                .toList();
    }

    private static boolean sharesState(ClusterMember member) {
        return member.capabilities().contains(Capability.STATE);
    }

    private void ask(String source, List<String> lost) {
        asks = true;
        byte[] names = String.join("\n", lost.subList(0, Math.min(lost.size(), MAX_ASKED)))
                .getBytes(UTF_8);
        context.whenDone(context.request(source, HAS_CATALOG, names), (reply, failure) -> {
            if (failure == null ? reply.length > 0 && reply[0] == 1 : cannotBeAsked(Promises.cause(failure))) {
                fetch(source);
            }
            context.loop().schedule(this::afterPause, PAUSE_NANOS);
        });
    }

    private void afterPause() {
        asks = false;
        seekCatalog();
    }

    /** Serf and releases up to 0.8 are taken to have a catalog. */
    private static boolean cannotBeAsked(@Nullable Throwable failure) {
        return failure instanceof NoHandlerException || failure instanceof UnsupportedMemberException;
    }

    /** A member's name arrives a moment before its services. */
    private void fetch(String source) {
        if (context.lifecycle().phase().arriving() && !context.lifecycle().hasBootstrappedUnasked()) {
            // A member that has never been ready fetches the state before it is.
            end();
            return;
        }
        fetches = true;
        context.whenDone(context.feature(NodeSharedState.class).caughtUp(source), (none, failure) -> {
            fetches = false;
            // With a live member it fails only for want of shared state or of room, and waiting would not help.
            if (failure == null || isLive(source)) {
                end();
            }
            seekCatalog();
        });
    }

    private void end() {
        former = List::of;
        onCatalog.run();
    }

    private boolean isLive(String member) {
        return context.members()
                .find(member)
                .filter(found -> found.status().live())
                .isPresent();
    }
}
