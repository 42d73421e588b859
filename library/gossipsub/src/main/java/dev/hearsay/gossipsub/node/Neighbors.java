package dev.hearsay.gossipsub.node;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.PeerInfo;
import dev.hearsay.gossipsub.router.Contact;
import dev.hearsay.gossipsub.router.Router;
import dev.hearsay.gossipsub.router.Rpc;
import dev.hearsay.gossipsub.router.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Takes the host's events: admits connections, and tells the router and discovery of them. Belongs to the loop. */
final class Neighbors implements Host.Events {
    final Discovery discovery;
    final Topics topics;
    final Requests requests;

    private final Context context;
    private final Router router;
    private final Signing signing;
    private final NodeSettings settings;
    private final Map<PeerId, Neighbor> connected = new LinkedHashMap<>();

    Neighbors(Context context, NodeSettings settings) {
        this.context = context;
        this.settings = settings;
        router = context.router;
        signing = new Signing(context);
        discovery = new Discovery(context, signing, settings, connected, this::lacksSubscribers);
        topics = new Topics(context, signing, discovery::diagnosis);
        requests = new Requests(context);
    }

    int size() {
        return connected.size();
    }

    /** Forgets all neighbors, because the loop has ended. */
    void clear() {
        connected.clear();
    }

    List<PeerInfo> infos() {
        return connected.values().stream()
                .filter(each -> !each.dismissed)
                .map(each -> each.info(
                        router.topicsOf(each.id).stream().sorted().toList(), meshes(each.id), router.score(each.id)))
                .toList();
    }

    /** Hangs up on a peer that has been graylisted, unless the user trusts it. */
    void graylisted(PeerId peer) {
        Neighbor neighbor = connected.get(peer);
        if (neighbor != null && discovery.role(peer) != Contact.Role.DIRECT) {
            dismiss(neighbor, "it is graylisted");
        }
    }

    @Override
    public void connected(PeerId peer, Multiaddr remote, boolean outbound) {
        Neighbor neighbor = new Neighbor(peer, remote, outbound, context.host.now());
        connected.put(peer, neighbor);
        if (router.isGraylisted(peer)) {
            graylisted(peer);
        }
        if (settings.actsAsSeed()) {
            makeRoom();
        }
    }

    @Override
    public void identified(
            PeerId peer, String agent, List<String> protocols, List<Multiaddr> listen, @Nullable Bytes record) {
        Neighbor neighbor = connected.get(peer);
        if (neighbor == null) {
            return;
        }
        neighbor.agent = agent;
        neighbor.protocols = List.copyOf(protocols);
        neighbor.listenAddresses = List.copyOf(listen);
        if (record != null) {
            signing.open(peer, record, opened -> {
                if (!opened.addresses().isEmpty()) {
                    neighbor.record = record;
                    passRecord(neighbor);
                }
            });
        }
    }

    @Override
    public void gossips(PeerId peer, Version version) {
        Neighbor neighbor = connected.get(peer);
        if (neighbor != null && !neighbor.dismissed) {
            neighbor.gossips = true;
            // All peers of one machine share the loopback address, and are no crowd of Sybils for that.
            String network = neighbor.address.isLoopback() ? null : neighbor.address.network();
            router.onConnected(
                    context.host.now(), new Contact(peer, version, neighbor.outbound, network, discovery.role(peer)));
            passRecord(neighbor);
        }
    }

    @Override
    public void received(PeerId peer, Rpc rpc) {
        Neighbor neighbor = connected.get(peer);
        if (neighbor != null && neighbor.gossips) {
            topics.received(peer, rpc);
        }
    }

    @Override
    public void requested(PeerId peer, String protocol, Bytes body, Reply<Bytes> answer) {
        Neighbor neighbor = connected.get(peer);
        if (neighbor == null || neighbor.dismissed) {
            answer.failed("the connection is closing");
        } else {
            requests.requested(peer, protocol, body, answer);
        }
    }

    @Override
    public void dropped(@Nullable PeerId peer, DropReason reason) {
        router.count(reason);
    }

    @Override
    public void disconnected(PeerId peer, String cause) {
        Neighbor gone = connected.remove(peer);
        if (gone != null) {
            if (gone.gossips) {
                router.onDisconnected(context.host.now(), peer);
            }
            discovery.disconnected(gone, cause);
        }
    }

    private void passRecord(Neighbor neighbor) {
        if (neighbor.gossips && neighbor.record != null && connected.containsKey(neighbor.id)) {
            router.onRecord(neighbor.id, neighbor.record);
        }
    }

    /** A seed exists for newcomers, so it drops its oldest guest before the host would refuse the next. */
    private void makeRoom() {
        List<Neighbor> guests = connected.values().stream()
                .filter(each -> !each.outbound && !each.dismissed && discovery.role(each.id) == Contact.Role.ORDINARY)
                .toList();
        if (guests.size() > settings.host().maxConnections() * 3L / 4) {
            dismiss(guests.get(0), "the seed makes room for a newcomer");
        }
    }

    private void dismiss(Neighbor neighbor, String reason) {
        neighbor.dismissed = true;
        context.host.disconnect(neighbor.id, reason);
    }

    private List<String> meshes(PeerId peer) {
        return topics.active().stream()
                .map(NodeTopic::name)
                .filter(topic -> router.mesh(topic).contains(peer))
                .sorted()
                .toList();
    }

    private boolean lacksSubscribers() {
        return topics.active().stream()
                .anyMatch(topic -> router.subscribers(topic.name()).size() < settings.meshTarget());
    }
}
