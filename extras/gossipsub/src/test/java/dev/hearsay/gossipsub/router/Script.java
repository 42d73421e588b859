package dev.hearsay.gossipsub.router;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Explanation;
import dev.hearsay.gossipsub.Explanation.Action;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.Scoring;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Drives one router, named {@code me}, with commands in words, and returns its output in words.
 *
 * <pre>
 * config mesh 2 3 4 | seed | no-flood | no-scoring | bounds IDS BYTES REQUESTS PEERS      before anything else
 * join TOPIC [RATE] | leave TOPIC | publish TOPIC ID | report PEER REASON | wait SECONDS
 * connect a,b [outbound] [direct] [seed] [1.0] [1.1] [record] [crowded] [on TOPIC] | disconnect a
 * a,b: subscribe TOPIC | unsubscribe TOPIC | graft TOPIC | prune TOPIC SECONDS [PEER...]
 * a,b: ihave TOPIC ID... | iwant ID... | idontwant ID...
 * a,b: message TOPIC ID [large] [by PEER]     then: verified a ID | accept a ID | drop a ID REASON
 * a,b: valid TOPIC ID [large] [by PEER] | invalid TOPIC ID     the same, with the verdict at once
 * traffic TOPIC SECONDS RATE a,b              valid messages from these peers; shows only changes of the mesh
 * explain PEER | mesh TOPIC | senders a ID | drops
 * </pre>
 */
final class Script implements RouterOutbox {
    private static final long SECOND = 1_000_000_000L;

    final RouterConfig.Builder config = RouterConfig.builder();

    private final List<String> effects = new ArrayList<>();
    private final Map<String, Arrival> arrivals = new HashMap<>();
    private final Set<PeerId> connected = new HashSet<>();
    private @Nullable Router router;
    private String verdict = "";
    private boolean quiet;
    private int generated;

    /** Begins shortly before the clock wraps, as System.nanoTime may. */
    private long now = Long.MAX_VALUE - 30 * SECOND;

    static PeerId peer(String name) {
        return PeerId.fromBytes(Bytes.of("\0" + (char) name.length() + name));
    }

    Router router() {
        if (router == null) {
            router = new Router(peer("me"), config.build(), 1, this);
        }
        return router;
    }

    Explanation explain(String name) {
        return router().explain(now, peer(name));
    }

    List<String> run(String command) {
        effects.clear();
        List<String> words = List.of(command.split(" "));
        String first = words.get(0);
        List<String> rest = words.subList(1, words.size());
        if (first.endsWith(":")) {
            for (String name : first.replace(":", "").split(",", -1)) {
                receive(name, rest.get(0), rest.subList(1, rest.size()));
            }
        } else {
            act(first, rest);
        }
        return List.copyOf(effects);
    }

    private void act(String verb, List<String> words) {
        String first = words.isEmpty() ? "" : words.get(0);
        switch (verb) {
            case "config" -> configure(first, words);
            case "join" -> router().join(now, first, Script::idOf, words.size() > 1 ? number(words, 1) : 0);
            case "leave" -> router().leave(now, first);
            case "publish" -> {
                int sent = router().publish(now, id(words.get(1)), message(words));
                effects.add(sent == Router.DUPLICATE ? "a duplicate" : "sent to " + sent);
            }
            case "report" -> router().report(now, peer(first), String.join(" ", words.subList(1, words.size())));
            case "wait" -> IntStream.range(0, number(words, 0)).forEach(second -> heartbeat());
            case "connect" -> List.of(first.split(",")).forEach(name -> connect(name, words));
            case "disconnect" -> {
                connected.remove(peer(first));
                router().onDisconnected(now, peer(first));
            }
            case "verified" -> router().onVerified(now, arrival(words));
            case "accept" -> router().onAccepted(now, arrival(words));
            case "drop" -> router().onDropped(now, arrival(words), DropReason.valueOf(words.get(2)));
            case "traffic" ->
                traffic(
                        first,
                        number(words, 1),
                        number(words, 2),
                        List.of(words.get(3).split(",")));
            case "explain" -> effects.addAll(explain(first).toString().lines().toList());
            case "mesh" -> effects.add(names(router().mesh(first)));
            case "senders" -> effects.add(names(router().senders(arrival(words))));
            case "drops" ->
                Stream.of(DropReason.values())
                        .filter(reason -> router().dropped(reason) > 0)
                        .forEach(reason -> effects.add(reason + " " + router().dropped(reason)));
            default -> throw new IllegalArgumentException("unknown command " + verb);
        }
    }

    private void configure(String setting, List<String> words) {
        switch (setting) {
            case "mesh" -> config.mesh(number(words, 1), number(words, 2), number(words, 3));
            case "seed" -> config.seed(true);
            case "no-flood" -> config.floodPublish(false);
            case "no-scoring" -> config.scoring(Scoring.off());
            case "bounds" ->
                config.bounds(new Footprint(number(words, 1), number(words, 2), number(words, 3), number(words, 4)));
            default -> throw new IllegalArgumentException("unknown setting " + setting);
        }
    }

    private void connect(String name, List<String> words) {
        Version version = words.contains("1.0") ? Version.V1_0 : words.contains("1.1") ? Version.V1_1 : Version.V1_2;
        Contact.Role role = words.contains("direct")
                ? Contact.Role.DIRECT
                : words.contains("seed") ? Contact.Role.SEED : Contact.Role.ORDINARY;
        String ip = words.contains("crowded") ? "192.0.2.1" : null;
        connected.add(peer(name));
        quiet = words.contains("on");
        router().onConnected(now, new Contact(peer(name), version, words.contains("outbound"), ip, role));
        quiet = false;
        if (words.contains("record")) {
            router().onRecord(peer(name), Bytes.of(name));
        }
        if (words.contains("on")) {
            receive(name, "subscribe", words.subList(words.indexOf("on") + 1, words.size()));
        }
    }

    private void receive(String name, String verb, List<String> words) {
        Context.Control frame = new Context.Control();
        List<Rpc.Message> messages = new ArrayList<>();
        List<MessageId> declined = new ArrayList<>();
        List<String> tail = words.subList(1, words.size());
        switch (verb) {
            case "subscribe", "unsubscribe" ->
                words.forEach(topic -> frame.subscriptions.add(new Rpc.Subscription(topic, verb.equals("subscribe"))));
            case "graft" -> frame.graft.addAll(words);
            case "prune" -> {
                List<Rpc.PeerInfo> peers = tail.stream()
                        .skip(1)
                        .map(each -> new Rpc.PeerInfo(peer(each), Bytes.of(each)))
                        .toList();
                frame.prune.add(new Rpc.Prune(words.get(0), peers, Long.parseLong(words.get(1))));
            }
            case "ihave" -> frame.ihave.add(new Rpc.IHave(words.get(0), ids(tail)));
            case "iwant" -> frame.iwant.addAll(ids(words));
            case "idontwant" -> declined.addAll(ids(words));
            case "message", "valid", "invalid" -> messages.add(message(words));
            default -> throw new IllegalArgumentException("unknown frame " + verb);
        }
        verdict = verb.endsWith("valid") ? verb : "";
        router().onRpc(
                        now,
                        peer(name),
                        new Rpc(
                                frame.subscriptions,
                                messages,
                                frame.ihave,
                                frame.iwant,
                                frame.graft,
                                frame.prune,
                                declined));
        verdict = "";
    }

    private void traffic(String topic, int seconds, int perSecond, List<String> senders) {
        quiet = true;
        for (int second = 1; second <= seconds; second++) {
            int before = effects.size();
            for (int i = 0; i < perSecond; i++) {
                List<String> words = List.of(topic, "t" + generated++);
                senders.forEach(name -> receive(name, "valid", words));
            }
            heartbeat();
            for (int i = before; i < effects.size(); i++) {
                effects.set(i, "after " + second + " s: " + effects.get(i));
            }
        }
        quiet = false;
    }

    private void heartbeat() {
        now += SECOND;
        router().heartbeat(now);
    }

    @Override
    public void send(PeerId to, Rpc control) {
        List<String> parts = new ArrayList<>();
        control.subscriptions()
                .forEach(each -> parts.add((each.subscribe() ? "" : "un") + "subscribe " + each.topic()));
        control.graft().forEach(topic -> parts.add("graft " + topic));
        for (Rpc.Prune prune : control.prune()) {
            String peers = names(prune.peers().stream().map(Rpc.PeerInfo::id).toList());
            parts.add("prune " + prune.topic()
                    + (prune.backoffSeconds() == 0 ? "" : " for " + prune.backoffSeconds() + " s")
                    + (peers.isEmpty() ? "" : ", try " + peers));
        }
        control.ihave().forEach(each -> parts.add("ihave " + each.topic() + " " + texts(each.ids())));
        if (!control.iwant().isEmpty()) {
            parts.add("iwant " + texts(control.iwant()));
        }
        if (!control.idontwant().isEmpty()) {
            parts.add("idontwant " + texts(control.idontwant()));
        }
        write(to, String.join(" + ", parts));
    }

    @Override
    public void forward(PeerId to, MessageId id, Rpc.Message message) {
        write(to, "message " + id.bytes());
    }

    @Override
    public void cancel(PeerId to, String topic, MessageId id) {
        write(to, "cancel a queued " + id.bytes());
    }

    @Override
    public void verify(Arrival arrival) {
        arrivals.put(name(arrival.from()) + " " + arrival.id().bytes(), arrival);
        if (verdict.isEmpty()) {
            note("verify " + arrival.id().bytes() + " from " + name(arrival.from()));
        } else {
            router().onVerified(now, arrival);
        }
    }

    @Override
    public void validate(Arrival arrival) {
        switch (verdict) {
            case "valid" -> router().onAccepted(now, arrival);
            case "invalid" -> router().onDropped(now, arrival, DropReason.REJECTED);
            default -> note("validate " + arrival.id().bytes());
        }
    }

    @Override
    public void deliver(Arrival arrival) {
        note("deliver " + arrival.id().bytes());
    }

    @Override
    public void offered(PeerId from, String topic, List<Rpc.PeerInfo> peers) {
        note("dial " + names(peers.stream().map(Rpc.PeerInfo::id).toList()));
    }

    @Override
    public void decided(PeerId peer, Action action, @Nullable String topic, String reason) {
        effects.add(action + " " + name(peer) + ": " + reason);
    }

    boolean isConnected(String name) {
        return connected.contains(peer(name));
    }

    private void write(PeerId to, String what) {
        assertTrue(connected.contains(to), () -> "wrote to " + name(to) + ", which is not connected: " + what);
        note("to " + name(to) + ": " + what);
    }

    private void note(String effect) {
        if (!quiet) {
            effects.add(effect);
        }
    }

    private Arrival arrival(List<String> words) {
        return requireNonNull(arrivals.get(words.get(0) + " " + words.get(1)), "no such arrival");
    }

    private static Rpc.Message message(List<String> words) {
        Bytes data = Bytes.adopt(new byte[words.contains("large") ? 1024 : 10]);
        Bytes author =
                words.contains("by") ? peer(words.get(words.indexOf("by") + 1)).bytes() : null;
        return new Rpc.Message(words.get(0), data, author, Bytes.of(words.get(1)), null, null);
    }

    private static MessageId idOf(Rpc.Message message) {
        return MessageId.of(requireNonNull(message.seqno()));
    }

    private static MessageId id(String text) {
        return MessageId.of(Bytes.of(text));
    }

    private static List<MessageId> ids(List<String> texts) {
        return texts.stream().map(Script::id).toList();
    }

    private static String texts(List<MessageId> ids) {
        return ids.stream().map(id -> id.bytes().text()).collect(Collectors.joining(" "));
    }

    private static String name(PeerId peer) {
        return peer.bytes().text().substring(2);
    }

    private static String names(List<PeerId> peers) {
        return peers.stream().map(Script::name).collect(Collectors.joining(" "));
    }

    private static int number(List<String> words, int index) {
        return Integer.parseInt(words.get(index));
    }
}
