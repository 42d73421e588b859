package dev.hearsay.experiment.validation;

import dev.hearsay.experiment.validation.Table.Figure;
import dev.hearsay.experiment.validation.Table.Row;
import dev.hearsay.gossipsub.sim.Attack;
import dev.hearsay.gossipsub.sim.AttackRun;
import dev.hearsay.gossipsub.sim.Defense;
import dev.hearsay.gossipsub.trial.OpenAttackRun;
import java.util.ArrayList;
import java.util.List;

/** GossipSub under the three attacks of its paper, with each set of defenses. */
final class SybilAttacks extends Section {
    SybilAttacks() {
        super("gossipsub-attacks", "GossipSub 2020: eclipse, cold boot and covert flash", """
                Production. 100 honest peers dial 10 others each, and publish 5 messages of 2 KiB a second. 400 Sybils graft every
                neighbor and forward nothing, for a minute. In the eclipse they join a running network with 50 links each. In the cold
                boot they are there from the start, with 10. In the covert flash they first behave for two minutes.

                *GossipSub 1.0* is the paper's baseline: our router without scoring, flood publishing, adaptive gossip and outbound
                quota. *Without scoring* has the other three. *With scoring* also sets `expectPerSecond`, which is off by default.

                Those three rows give each peer ten honest neighbors. *Defaults, through a seed* does not: whole peers with
                default settings know only a seed, at which the Sybils subscribe too.

                The published losses are second-hand, and were measured among 1,000
                honest peers and 4,000 Sybils at 120 messages a second.
                """, """
                * The baseline's losses depend on how many neighbors are honest once gossip is all that is left. Only their presence
                  compares with the paper, not their size. Our baseline also waits a minute before it grafts a pruned peer again.
                * At this size, the other defenses prevent losses without scoring. Scoring is what takes the meshes back.
                * At the defaults, silence costs no score, so Sybils keep their places in meshes. Gossip then carries the
                  messages, which takes seconds.
                """);
    }

    @Override
    public List<Table> run(Trials trials) {
        int peers = trials.size(15, AttackRun.HONEST_PEERS);
        int seconds = trials.size(30, AttackRun.SECONDS);
        List<Row> rows = new ArrayList<>();
        for (Attack attack : Attack.values()) {
            rows.addAll(trials.each(attack.scenario(), Defense.values().length, (number, seed) -> {
                Defense defense = Defense.values()[number];
                AttackRun run = AttackRun.of(attack, defense, peers, seconds, seed);
                return new Row(
                        List.of(attack.scenario(), defense.label()),
                        List.of(
                                new Figure(run.lostPercent(), publishedLoss(attack, defense)),
                                Figure.of(run.deliveries().delayMillis(0.99)),
                                Figure.of(100 * run.sybilShare())));
            }));
            rows.addAll(trials.each(attack.scenario() + " through a seed", 1, seed -> {
                OpenAttackRun run = OpenAttackRun.of(attack, trials.size(5, peers), seconds, seed);
                return new Row(
                        List.of(attack.scenario(), OpenAttackRun.LABEL),
                        List.of(
                                Figure.of(run.lostPercent()),
                                Figure.of(run.p99Millis()),
                                Figure.of(100 * run.sybilShare())));
            }));
        }
        return List.of(new Table(
                "Deliveries to honest peers during an attack",
                "published",
                List.of("scenario", "defense"),
                List.of("% lost", "p99 ms", "Sybils, % of mesh"),
                rows));
    }

    private static double publishedLoss(Attack attack, Defense defense) {
        if (defense != Defense.PLAIN) {
            return defense == Defense.SCORED ? 0 : Double.NaN;
        }
        return switch (attack) {
            case ECLIPSE -> 10;
            case COLD_BOOT -> 4;
            case COVERT_FLASH -> Double.NaN;
        };
    }
}
