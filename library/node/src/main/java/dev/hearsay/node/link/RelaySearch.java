package dev.hearsay.node.link;

import static java.util.Objects.requireNonNull;

import dev.hearsay.core.Fnv;
import dev.hearsay.core.Prng;
import dev.hearsay.core.WorkBudget.Work;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.wire.Trailer;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds a member that reaches a given one, by opening tunnels and closing them again. It takes a step only when a link asks. On the loop.
 *
 * <p>Most silent members have hung or crashed, so the search begins with a few relays, and asks no others while the member is suspected.
 * All members ask the same relays first, and each relay needs only one link for them.
 *
 * <p>Where certificates bind names, the link cannot use the relay. The tunnel then stays open as a <i>witness</i>, so that both
 * ends report the broken link, until a direct dial works or no link has asked for the idle timeout.
 */
final class RelaySearch {
    /** Relays that one step adds. As many as help with an indirect probe. */
    private static final int STEP = 3;

    /** A little less than the pause of a dial, which asks for the steps. */
    private static final long STEP_NANOS = DialedPath.PATIENCE_NANOS * 9 / 10;

    /** By then a hung member is usually suspected. If it is not, perhaps only a few members reach it. */
    private static final long WIDEN_AFTER_NANOS = 3_000_000_000L;

    /** A guess. */
    private static final int MAX_PROBES = 32;

    private final Links links;
    private final String member;
    private final Map<String, Probe> probes = new LinkedHashMap<>();
    private @Nullable String relay;
    private @Nullable Probe witness;
    private boolean barred;
    private long neededAt;
    private long nextStepAt;
    private long silentSince;
    private int asked;

    RelaySearch(Links links, String member) {
        this.links = links;
        this.member = member;
        this.nextStepAt = links.loop.nanoTime();
    }

    /** Returns the relay that has last reached the member; null if there is none. */
    @Nullable String relay() {
        return relay;
    }

    void forget(String failed) {
        relay = failed.equals(relay) ? null : relay;
        if (witness != null && failed.equals(witness.candidate)) {
            witness.end();
        }
    }

    /** Returns whether the last tunnel that reached the member was {@linkplain Tunnel#barred barred}. */
    boolean isBarred() {
        return barred;
    }

    boolean awaitsAnswer() {
        return witness == null && !probes.isEmpty();
    }

    void step() {
        Member target = links.loop.member(member);
        long now = links.loop.nanoTime();
        neededAt = now;
        if (witness != null || target == null || Link.absence(target) != null || now - nextStepAt < 0) {
            return;
        }
        nextStepAt = now + STEP_NANOS;
        silentSince = probes.isEmpty() ? now : silentSince;
        int limit = now - silentSince >= WIDEN_AFTER_NANOS ? MAX_PROBES : Math.min(MAX_PROBES, probes.size() + STEP);
        if (target.claimed() == MemberState.SUSPECT) {
            limit = STEP;
            asked = 0;
        }
        Work work = links.paths.relays().isEmpty() ? Work.FIRST_TUNNEL : Work.TUNNEL;
        // The budget comes first, because the choice of relays sorts all members.
        List<String> candidates = probes.size() < limit && links.loop.affords(work) ? candidates() : List.of();
        for (int left = candidates.size(); left > 0; left--) {
            String candidate = candidates.get(Math.floorMod(asked++, candidates.size()));
            if (!probes.containsKey(candidate)) {
                new Probe(candidate).start(target);
                if (probes.size() >= limit || !links.loop.affords(work)) {
                    return;
                }
            }
        }
    }

    /** A relay to one member comes first, because links often break together. */
    private List<String> candidates() {
        List<String> proven = links.paths.relays();
        long seed = Fnv.text(Fnv.START, member);
        return links.loop.snapshot().members().stream()
                .filter(each ->
                        Link.absence(each) == null && (Trailer.shutdown(each.meta()) & ~Trailer.NOT_SERVING) == 0)
                .map(Member::name)
                .filter(name -> !name.equals(member) && !name.equals(links.self()) && links.canTunnel(name))
                .sorted(Comparator.comparing((String name) -> !proven.contains(name))
                        .thenComparingLong(name -> Prng.mix(Fnv.text(seed, name))))
                .toList();
    }

    void cancel() {
        List.copyOf(probes.values()).forEach(Probe::end);
    }

    private final class Probe implements Connection.Listener {
        private final String candidate;
        private @Nullable Tunnel tunnel;
        private Runnable cancelTimer = () -> {};

        Probe(String candidate) {
            this.candidate = candidate;
        }

        void start(Member target) {
            tunnel = links.tunnels().dial(candidate, member, target.address(), this);
            if (tunnel != null) {
                probes.put(candidate, this);
                cancelTimer = links.loop.schedule(this::end, links.handshakeNanos);
            }
        }

        @Override
        public void onWritable() {
            barred = requireNonNull(tunnel).barred;
            asked = 0;
            nextStepAt = links.loop.nanoTime();
            if (barred) {
                probes.values().stream().filter(each -> each != this).toList().forEach(Probe::end);
                relay = null;
                witness = this;
                scheduleRedial();
            } else {
                cancel();
                relay = candidate;
            }
            links.paths.onSearched(member);
        }

        private void scheduleRedial() {
            cancelTimer.run();
            cancelTimer = links.loop.schedule(this::redial, DialedPath.REDIAL_NANOS);
        }

        private void redial() {
            Member target = links.loop.member(member);
            if (target == null
                    || links.loop.nanoTime() - neededAt
                            >= links.config.idleTimeout().toNanos()) {
                end();
            } else {
                scheduleRedial();
                new DialProbe(() -> links.paths.forget(member), () -> {}).start(links, member, target.address());
            }
        }

        @Override
        public void onChunk(ByteBuffer chunk) {
            end();
        }

        @Override
        public void onClosed(String reason) {
            end();
            if (probes.isEmpty()) {
                links.paths.onSearched(member);
            }
        }

        void end() {
            cancelTimer.run();
            probes.remove(candidate);
            witness = witness == this ? null : witness;
            if (tunnel != null) {
                tunnel.close();
            }
        }
    }
}
