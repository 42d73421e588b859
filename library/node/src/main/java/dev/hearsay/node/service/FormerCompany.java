package dev.hearsay.node.service;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.node.callback.Promises;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.Capability;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The members that this one was with before its restart, for as long as it lacks a catalog. That ends with another
 * member's state. But while the live members do not outnumber those that it had seen fail, the other member must have a
 * catalog itself, because members that restart together on one side of a split are equally ignorant. Other unlisted names
 * are no sign of a split: containers return under new names, and a cluster may restart with fewer members. On the loop,
 * unless said otherwise.
 */
final class FormerCompany {
    /** The reply is 1 if the receiver has a catalog, otherwise 0. */
    static final RequestType<byte[], byte[]> HAS_CATALOG =
            RequestType.of("hearsay.has-catalog").withTimeout(Duration.ofSeconds(2));

    /** Other members do not announce that they have found a catalog, so one is asked after each pause. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final FeatureContext context;
    private volatile Supplier<List<String>> former = List::of;
    private volatile Predicate<String> hadFailed = name -> false;
    private volatile Runnable onCatalog = () -> {};
    private boolean fetches;
    private boolean asks;
    private int asked;

    FormerCompany(FeatureContext context) {
        this.context = context;
    }

    /** Any thread. */
    void expect(Supplier<List<String>> names, Predicate<String> failed, Runnable then) {
        hadFailed = failed;
        onCatalog = then;
        former = names;
        context.loop().command(this::seekCatalog);
    }

    /** Returns the members that this one waits for; none if it has a catalog. Any thread. */
    List<String> awaited() {
        List<String> names = former.get();
        List<String> unlisted = unlisted(names);
        return unlisted.isEmpty() ? names : unlisted;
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
        long lost = unlisted(names).stream().filter(hadFailed).count();
        if (lost < context.loop().snapshot().live()) {
            // A stranger may be this member's own predecessor, whose failure is not yet known.
            fetch(sources.get(sources.size() - 1));
        } else if (!asks) {
            ask(sources.get(Math.floorMod(asked++, sources.size())));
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

    private void ask(String source) {
        asks = true;
        context.whenDone(context.request(source, HAS_CATALOG, new byte[0]), (reply, failure) -> {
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
