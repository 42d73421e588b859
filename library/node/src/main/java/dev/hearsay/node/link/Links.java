package dev.hearsay.node.link;

import dev.hearsay.api.message.MemberUnreachableException;
import dev.hearsay.api.message.MessageConfig;
import dev.hearsay.api.message.OverloadedException;
import dev.hearsay.api.message.RequestException;
import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.node.runtime.EnumCounters;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A node's links, by {@linkplain MemberLinks member}. They open on demand, and both sides use them. Two members that dial each other at once get two links, and each
 * keeps sending on its own. A link that cannot connect directly leads through a third member ({@link DialedPath}). On the loop.
 */
public final class Links {
    /** Takes the frames of some kinds. It hears of links once one of its frames has arrived, or it has {@linkplain #listen asked}. */
    public interface Receiver {
        /** A frame has arrived, and belongs to the receiver. A {@link dev.hearsay.wire.binary.MalformedException} fails the link. */
        void onFrame(Link link, Frame frame);

        /** A link has failed, and frames may be lost in both directions. An idle link closes without this notice. */
        void onDown(Link link, String reason);

        /** The link's queues may have shrunk. */
        default void onWritable(Link link) {}

        /** There is no room for the body of the frame with this head. */
        default void onDropped(Link link, byte[] head) {
            link.fail("a frame from it exceeds maxBufferedBytes");
        }
    }

    public final NodeLoop loop;
    public final MessageConfig config;
    final long handshakeNanos;
    final boolean bindsNames;
    final Paths paths = new Paths(this);
    final UplinkWindow uplink = new UplinkWindow();
    final Buffers queued = new Buffers(this, LinkCount.LINK_BYTES_QUEUED);
    final Buffers partial = new Buffers(this, LinkCount.LINK_BYTES_PARTIAL);
    public final EnumCounters<LinkCount> counters = new EnumCounters<>("hearsay.", LinkCount.class);

    private final String self;
    private final Connection.Dialer dialer;
    private final Function<Frame.Kind, Receiver> factory;
    private final Map<Frame.Kind, Receiver> receivers = new EnumMap<>(Frame.Kind.class);
    private final List<Receiver> listeners = new ArrayList<>();
    private final Set<Link> all = new LinkedHashSet<>();

    /** The members that have links, or whose names are contested. */
    private final Map<String, MemberLinks> byMember = new HashMap<>();

    private @Nullable Tunnels tunnels;
    private long uses;
    private boolean stopping;

    /** Opens nothing yet. The factory is asked when the first frame of a kind arrives. Any thread. */
    public Links(
            NodeLoop loop,
            String self,
            MessageConfig config,
            long handshakeNanos,
            boolean bindsNames,
            Connection.Dialer dialer,
            Function<Frame.Kind, Receiver> factory) {
        this.loop = loop;
        this.self = self;
        this.config = config;
        this.handshakeNanos = handshakeNanos;
        this.bindsNames = bindsNames;
        this.dialer = dialer;
        this.factory = factory;
    }

    /**
     * Returns the link to a member, and opens it if needed. Ask for each frame, because idle links close.
     *
     * @throws RequestException if the member is not live or has no links, or too many are open
     */
    public Link to(String member) {
        return carrierTo(member).want();
    }

    /**
     * Like {@link #to}, but a link that nothing else uses closes soon, and none is closed to make room for it. Returns null
     * if there can be no link.
     */
    public @Nullable Link forState(String member) {
        try {
            Link link = of(member).forState();
            return link == null ? null : link.wantBriefly();
        } catch (RequestException e) {
            return null;
        }
    }

    Link carrierTo(String member) {
        return of(member).toLive();
    }

    /**
     * Like {@link #to}, but also dials a member that has failed or left. That is only this node's belief, and after a
     * split it may take membership a few seconds to correct it.
     */
    public Link toLastAddress(String member) {
        return of(member).toLastAddress().want();
    }

    /**
     * Dials a {@linkplain Link#bypass second link} beside the one of {@link #toLastAddress}, and looks for a relay. That is for
     * frames that may arrive twice, and cannot wait until a dead link fails. The first link may only be slow, so it keeps its calls.
     */
    public void bypass(String member) {
        Link link = of(member).last();
        if (link != null) {
            link.openBypass();
            paths.search(link);
        }
    }

    /** Returns a member's links. They are remembered only once there is one, because callers may name anybody. */
    MemberLinks of(String member) {
        MemberLinks known = byMember.get(member);
        return known != null ? known : new MemberLinks(this, member);
    }

    void remember(MemberLinks member) {
        if (member.isEmpty()) {
            byMember.remove(member.name());
        } else {
            byMember.put(member.name(), member);
        }
    }

    /** Dials an address once, and runs one of the actions if that is answered. Capabilities ask presence, which shares the result. */
    public void probe(String member, Address address, Runnable onAccepted, Runnable onRefused) {
        if (!loop.stopped()) {
            new DialProbe(onAccepted, onRefused).start(this, member, address);
        }
    }

    /** The member has begun to stop, so topics {@linkplain TopicWindow yield} to its handoff, and tunnels move to other relays. */
    public void onStopping() {
        stopping = true;
        if (tunnels != null) {
            tunnels.onStopping();
        }
    }

    /** Returns whether this member, which stops, still relays a link that may yet move to another relay. */
    public boolean awaitsTunnels() {
        return tunnels != null && tunnels.areMoving();
    }

    /** Returns whether the link to a member may lead through that relay. If not, only a capability's own detour can use the relay. */
    public boolean mayRelay(String member, String relay) {
        return canTunnel(member) && canTunnel(relay) && !bindsNames && !paths.distrustsRelays(member);
    }

    /** Returns whether both this member and that one have tunnels. */
    boolean canTunnel(String member) {
        return hasTunnels(self) && hasTunnels(member);
    }

    private boolean hasTunnels(String member) {
        Member known = loop.member(member);
        return known != null && Trailer.decode(known.meta()).capabilities().contains(Capability.TUNNELS);
    }

    /** Like {@link NodeLoop#compareMembers}, but with the relay if a tunnel leads to the member, whoever has opened it. */
    public void compareMembers(String member) {
        loop.compareMembers(paths.nextHop(member));
    }

    boolean isStopping() {
        return stopping;
    }

    /** Tells the receiver about all links. Repeating it has no effect. */
    public void listen(Receiver receiver) {
        if (!listeners.contains(receiver)) {
            listeners.add(receiver);
        }
    }

    /** Takes a connection that a peer opened, and returns its listener. */
    public Connection.Listener accept(Connection connection) {
        makeRoom();
        return Path.accept(this, add(), connection);
    }

    /** Follows the member list. */
    public void onEvents(List<Event> events) {
        Set<String> changed = new LinkedHashSet<>();
        for (Event event : events) {
            if (event instanceof Event.MemberEvent about) {
                String member = about.member().name();
                changed.add(member);
                of(member).onEvent(about);
                if (!about.member().claimed().live()) {
                    paths.forget(member);
                }
            }
        }
        changed.forEach(member -> of(member).onMemberChanged());
    }

    /** Closes all links without telling the receivers. */
    public void stop() {
        paths.stop();
        // Their last frames need the carriers.
        all.stream().filter(link -> link.relay() != null).toList().forEach(Link::close);
        List.copyOf(all).forEach(Link::close);
    }

    public static MemberUnreachableException unreachable(String member, String reason, boolean sent) {
        return new MemberUnreachableException(member, "cannot reach '" + member + "': " + reason, sent);
    }

    /** Returns whether each new link closes an idle one. Closing takes a round trip, so it starts before the limit is reached. */
    public boolean isCrowded() {
        return all.size() >= config.maxLinks() - config.maxLinks() / 4;
    }

    private void makeRoom() {
        if (isCrowded()) {
            all.stream()
                    .filter(Link::mayRetire)
                    .min(Comparator.comparingLong(Link::lastUse))
                    .ifPresent(Link::retire);
        }
    }

    boolean isFull() {
        return all.size() >= config.maxLinks();
    }

    /** Adds a link to that member, or throws {@link OverloadedException}. */
    Link addWithinLimit(String member) {
        makeRoom();
        if (isFull()) {
            throw new OverloadedException(
                    member, "cannot open a connection to '" + member + "': maxLinks is " + config.maxLinks());
        }
        return add();
    }

    Link add() {
        Link link = new Link(this);
        all.add(link);
        counters.add(LinkCount.LINKS, 1);
        counters.add(LinkCount.LINKS_OPENED, 1);
        return link;
    }

    String self() {
        return self;
    }

    int size() {
        return all.size();
    }

    long nextUse() {
        return ++uses;
    }

    Connection dial(String member, Address address, Connection.Listener listener) {
        return member.equals(self) ? LocalConnection.dial(this, listener) : dialer.dial(address, listener);
    }

    Tunnels tunnels() {
        if (tunnels == null) {
            tunnels = new Tunnels(this);
        }
        return tunnels;
    }

    Receiver receiver(Frame.Kind kind) {
        Receiver receiver = receivers.get(kind);
        if (receiver == null) {
            receiver = kind == Frame.Kind.TUNNEL ? tunnels() : factory.apply(kind);
            receivers.put(kind, receiver);
            listen(receiver);
        }
        return receiver;
    }

    void onWritable(Link link) {
        List.copyOf(listeners).forEach(receiver -> receiver.onWritable(link));
    }

    void onClosed(Link link) {
        all.remove(link);
        counters.add(LinkCount.LINKS, -1);
    }

    void onDown(Link link, String reason) {
        counters.add(LinkCount.LINKS_FAILED, 1);
        List.copyOf(listeners).forEach(receiver -> receiver.onDown(link, reason));
    }
}
