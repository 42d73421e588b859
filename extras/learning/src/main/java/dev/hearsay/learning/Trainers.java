package dev.hearsay.learning;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.StateView;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.learning.HeldVersions.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The members of a run at one moment, sorted by what their announcements mean for this member. */
final class Trainers {
    /** The live members with this member's layout, in any stage. Ordered by name, with this member. */
    final List<Offer> present = new ArrayList<>();

    /** Ordered by name, with this member. */
    final List<Offer> waiting = new ArrayList<>();

    final List<String> finished = new ArrayList<>();
    final SortedMap<String, String> skipped = new TreeMap<>();

    /** Without this member. */
    final List<Offer> training = new ArrayList<>();

    Trainers(Cluster cluster, String model, Version own) {
        StateView view = LocalState.of(cluster).snapshot();
        String self = cluster.self().name();
        for (ClusterMember member : cluster.members()) {
            Offer offer = member.name().equals(self) ? own.offerOf(self) : Facts.offer(view, member.name(), model);
            if (offer != null) {
                add(offer, member.status().live(), own);
            }
        }
        training.removeIf(offer -> offer.member().equals(self));
    }

    private void add(Offer offer, boolean live, Version own) {
        String member = offer.member();
        if (!live) {
            skipped.put(member, "it has failed or left");
        } else if (offer.layout != own.layout().hash()) {
            skipped.put(member, PeerChoice.OTHER_LAYOUT);
        } else {
            present.add(offer);
            addByStage(offer);
        }
    }

    private void addByStage(Offer offer) {
        String member = offer.member();
        if (offer.stage() == Stage.TRAINING) {
            training.add(offer);
            skipped.put(member, "it had not finished training in time");
        } else if (offer.stage() == Stage.FINISHED) {
            finished.add(member);
        } else if (waiting.size() < SharedModel.MAX_FINAL_MEMBERS) {
            waiting.add(offer);
        } else {
            skipped.put(member, "a final model has at most " + SharedModel.MAX_FINAL_MEMBERS + " members");
        }
    }
}
