package dev.hearsay.experiment.run;

import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.sim.SimNode;
import dev.hearsay.sim.Simulation;
import dev.hearsay.sim.cluster.SimulatedClusters;
import dev.hearsay.wire.Trailer;
import java.time.Duration;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Records since when each process has listed each other one, and since when machines have been connected. */
final class Contacts implements Simulation.Listener {
    private record Listing(int viewer, int process, Duration since) {}

    private final SimulatedClusters fixture;

    /** By the machines of the viewer and of the member; null if that is not listed as running. */
    private final @Nullable Listing[][] listings;

    /** When the last cut between two machines ended, in nanoseconds. */
    private final long[][] cutUntil;

    Contacts(SimulatedClusters fixture) {
        this.fixture = fixture;
        listings = new Listing[fixture.size()][fixture.size()];
        cutUntil = new long[fixture.size()][fixture.size()];
        for (SimNode node : fixture.simulation().nodes()) {
            Arrays.fill(cutUntil[node.index()], Long.MIN_VALUE);
            for (int i = 0; i < node.members().size(); i++) {
                note(node, node.members().at(i));
            }
        }
    }

    @Override
    public void onEvent(SimNode node, Event event) {
        if (event instanceof Event.MemberEvent about && node.isUp()) {
            note(node, about.member());
        }
    }

    private void note(SimNode node, Member member) {
        int machine = Integer.parseInt(member.name().substring(1));
        Listing before = listings[node.index()][machine];
        Listing now =
                new Listing(Trailer.process(node.core().self().meta()), Trailer.process(member.meta()), fixture.now());
        if (!member.claimed().live()) {
            listings[node.index()][machine] = null;
        } else if (before == null || before.viewer != now.viewer || before.process != now.process) {
            listings[node.index()][machine] = now;
        }
    }

    /** Call it whenever a cut may have begun or ended. */
    void onNetworkChanged() {
        for (int one = 0; one < cutUntil.length; one++) {
            for (int other = 0; other < cutUntil.length; other++) {
                cutUntil[one][other] = fixture.connected(one, other)
                        ? Math.min(cutUntil[one][other], fixture.now().toNanos())
                        : Long.MAX_VALUE;
            }
        }
    }

    boolean connectedSince(int one, int other, Duration time) {
        return cutUntil[one][other] < time.toNanos();
    }

    boolean listsSince(LibraryInstance viewer, LibraryInstance other, Duration time) {
        Listing listing = listings[viewer.machine()][other.machine()];
        return viewer == other
                || (listing != null
                        && listing.viewer == viewer.process
                        && listing.process == other.process
                        && listing.since.compareTo(time) <= 0);
    }
}
