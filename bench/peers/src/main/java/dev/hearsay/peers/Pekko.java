package dev.hearsay.peers;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.ClusterEvent;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.pubsub.DistributedPubSub;
import org.apache.pekko.cluster.pubsub.DistributedPubSubMediator;

/** Pekko Cluster with its default configuration and its split brain resolver. Who is unreachable counts as failed. */
final class Pekko implements Peer {
    private static final int PORTS = 25_800;
    private static final String TOPIC = "news";

    private final ActorSystem system;

    private Pekko(ActorSystem system) {
        this.system = system;
    }

    static ActorSystem system(int number, int seed) {
        Config config = ConfigFactory.parseMap(Map.of(
                        "pekko.actor.provider", "cluster",
                        "pekko.remote.artery.canonical.hostname", "127.0.0.1",
                        "pekko.remote.artery.canonical.port", PORTS + number,
                        "pekko.cluster.seed-nodes", List.of("pekko://peers@127.0.0.1:" + (PORTS + seed)),
                        "pekko.log-dead-letters", "off",
                        // Without it nobody can join while one is unreachable.
                        "pekko.cluster.downing-provider-class",
                                "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider",
                        "pekko.loglevel", "ERROR",
                        "pekko.stdout-loglevel", "OFF"))
                .withFallback(ConfigFactory.load());
        return ActorSystem.create("peers", config);
    }

    static Peer start(int number, int seed, Witness witness) {
        ActorSystem system = system(number, seed);
        system.actorOf(Props.create(Watching.class, () -> new Watching(witness)));
        return new Pekko(system);
    }

    @Override
    public void say(String text) {
        DistributedPubSub.get(system)
                .mediator()
                .tell(new DistributedPubSubMediator.Publish(TOPIC, text), ActorRef.noSender());
    }

    @Override
    public void close() {
        system.terminate();
    }

    private static final class Watching extends AbstractActor {
        private final Witness witness;

        Watching(Witness witness) {
            this.witness = witness;
        }

        @Override
        public void preStart() {
            Cluster.get(context().system())
                    .subscribe(
                            self(),
                            ClusterEvent.initialStateAsEvents(),
                            ClusterEvent.MemberUp.class,
                            ClusterEvent.ReachabilityEvent.class);
            DistributedPubSub.get(context().system())
                    .mediator()
                    .tell(new DistributedPubSubMediator.Subscribe(TOPIC, self()), self());
        }

        @Override
        public Receive createReceive() {
            return receiveBuilder()
                    .match(ClusterEvent.MemberUp.class, up -> witness.alive(name(up.member())))
                    .match(ClusterEvent.ReachableMember.class, back -> witness.alive(name(back.member())))
                    .match(ClusterEvent.UnreachableMember.class, gone -> witness.failed(name(gone.member())))
                    .match(String.class, witness::heard)
                    .build();
        }

        private static String name(Member member) {
            return "n" + ((int) member.address().port().get() - PORTS);
        }
    }
}
