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
import dev.hearsay.gossipsub.wire.PeerQuery;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Takes the host's events: admits connections, and tells the router and discovery of them. Belongs to the loop. */
final class Neighbors implements Host.Events {
    final Discovery discovery;
    final Topics topics;
    final Requests requests;
    final Directory directory;
    final Watchers watchers;

    private final Context context;
    private final Router router;
    private final Signing signing;
    private final NodeSettings settings;
    private final Map<PeerId, Neighbor> connected;

    Neighbors(Context context, NodeSettings settings) {
        this.context = context;
        this.settings = settings;
        router = context.router;
        signing = new Signing(context);
        connected = context.neighbors;
        discovery = new Discovery(context, signing, settings);
        directory = new Directory(context, discovery);
        watchers = new Watchers(context);
        topics = new Topics(context, signing, discovery);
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
        if (discovery.role(peer) != Contact.Role.DIRECT) {
            disconnect(peer, "it is graylisted");
        }
    }

    void disconnect(PeerId peer, String reason) {
        Neighbor neighbor = connected.get(peer);
        if (neighbor != null) {
            context.dismiss(neighbor, reason);
        }
    }

    /** Keeps discovery from dropping a neighbor that the application has asked for. */
    void keep(PeerId peer) {
        Neighbor neighbor = connected.get(peer);
        if (neighbor != null) {
            neighbor.learned = null;
        }
    }

    @Override
    public void connected(PeerId peer, Multiaddr remote, boolean outbound) {
        Neighbor neighbor = new Neighbor(peer, remote, outbound, context.host.now());
        connected.put(peer, neighbor);
        if (context.bans.contains(peer)) {
            router.count(DropReason.BANNED);
            context.dismiss(neighbor, "it is banned");
        } else if (router.isGraylisted(peer)) {
            graylisted(peer);
        }
        neighbor.admitted = !neighbor.dismissed;
        watchers.tell(neighbor, true, "");
        discovery.connected(neighbor);
        if (settings.actsAsSeed()) {
            makeRoom(remote);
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
        router.onIdentified(peer, neighbor.likelyFormat());
        if (!neighbor.identified) {
            neighbor.identified = true;
            discovery.identified(neighbor);
        }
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
            String network =
                    settings.host().perAddress().isExempt(neighbor.address) ? null : neighbor.address.network();
            router.onConnected(
                    context.host.now(), new Contact(peer, version, neighbor.outbound, network, discovery.role(peer)));
            if (neighbor.identified) {
                router.onIdentified(peer, neighbor.likelyFormat());
            }
            passRecord(neighbor);
        }
    }

    @Override
    public void reopened(PeerId peer) {
        router.onStreamReopened(context.host.now(), peer);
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
        } else if (protocol.equals(PeerQuery.PROTOCOL)) {
            directory.answer(peer, body, answer);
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
            context.backlog.disconnected(peer, cause);
            discovery.disconnected(gone, cause);
            watchers.tell(gone, false, cause);
        }
    }

    private void passRecord(Neighbor neighbor) {
        if (neighbor.gossips && neighbor.record != null && connected.containsKey(neighbor.id)) {
            router.onRecord(neighbor.id, neighbor.record);
        }
    }

    /** A seed exists for newcomers, so it drops its oldest guest before the host would refuse the next. */
    private void makeRoom(Multiaddr newcomer) {
        List<Neighbor> guests = connected.values().stream()
                .filter(each -> !each.outbound && !each.dismissed && discovery.role(each.id) == Contact.Role.ORDINARY)
                .toList();
        List<Neighbor> sharing = guests.stream()
                .filter(each -> each.address.network().equals(newcomer.network()))
                .toList();
        AddressLimits limits = settings.host().perAddress();
        if (!limits.isExempt(newcomer) && sharing.size() > Math.max(1, limits.maxConnections() * 3L / 4)) {
            sendAway(sharing.get(0));
        } else if (guests.size() > settings.host().maxConnections() * 3L / 4) {
            sendAway(guests.get(0));
        }
    }

    private void sendAway(Neighbor guest) {
        directory.remember(guest);
        context.dismiss(guest, "the seed makes room for a newcomer");
    }

    private List<String> meshes(PeerId peer) {
        return topics.active().stream()
                .map(NodeTopic::name)
                .filter(topic -> router.mesh(topic).contains(peer))
                .sorted()
                .toList();
    }
}
