package dev.hearsay.node.lease;

import dev.hearsay.api.message.RequestException;
import dev.hearsay.node.link.Frame;
import dev.hearsay.node.link.Link;
import dev.hearsay.node.link.LinkCount;
import dev.hearsay.node.link.Links;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Carries the messages of leases and claims over the node's links. On the loop. */
final class LeaseLinks implements Links.Receiver {
    /** After a link has failed, votes are dropped for so long, or each would dial a dead voter again. */
    private static final long REDIAL_AFTER = 100 * Time.MILLISECOND;

    /** A link that is this far behind gets no more votes, which would be out of date on arrival. */
    private static final long MAX_QUEUED_BYTES = 1 << 20;

    /** A connection that is dropped during its handshake would wait out the stream timeout, which is all that a lease has. */
    private static final long HANDSHAKE_WITHIN = 5 * Time.SECOND;

    private final Links links;
    private final String self;
    private final BiConsumer<String, LeaseMessage> onMessage;
    private final Consumer<String> onLoss;
    private final Set<String> resting = new HashSet<>();

    /** The link of the last proposal to each voter, and when it first carried one or last got a bypass. */
    private final Map<String, Used> proposedOn = new HashMap<>();

    private @Nullable Link arrivedOn;

    private record Used(Link link, long since) {}

    LeaseLinks(Links links, String self, BiConsumer<String, LeaseMessage> onMessage, Consumer<String> onLoss) {
        this.links = links;
        this.self = self;
        this.onMessage = onMessage;
        this.onLoss = onLoss;
    }

    /** Sends a message, and never calls back from inside. A message about claims arrives in order, or its loss is reported. */
    void send(String member, LeaseMessage message) {
        if (member.equals(self)) {
            links.loop.command(() -> onMessage.accept(self, message));
            return;
        }
        boolean ordered = message.unmarked() instanceof LeaseMessage.OfClaims;
        boolean sent;
        try {
            Link link = ordered ? links.to(member) : forVotes(member);
            if (link != null && message instanceof LeaseMessage.Propose) {
                // A candidate that has waited for a term has no time left to find a dead link by its silence.
                link.checkIfQuiet();
                onProposal(link);
            }
            sent = link != null && sendOn(link, message, ordered);
            Link bypass = link == null || ordered || link == arrivedOn ? null : link.bypass();
            if (bypass != null) {
                sendOn(bypass, message, false);
            }
        } catch (RequestException e) {
            sent = false;
        }
        if (ordered && !sent) {
            links.loop.command(() -> onLoss.accept(member));
        }
    }

    private static boolean sendOn(Link link, LeaseMessage message, boolean ordered) {
        return (ordered || link.queuedBytes(Frame.Kind.LEASE) < MAX_QUEUED_BYTES)
                && link.send(new Frame(Frame.Kind.LEASE, Frame.EMPTY, LeaseCodec.encode(message)));
    }

    private void onProposal(Link link) {
        Used last = proposedOn.get(link.member());
        if (last == null || !last.link.equals(link)) {
            proposedOn.put(link.member(), new Used(link, links.loop.nanoTime()));
            links.loop.schedule(
                    () -> {
                        if (link.isDialingWithoutCalls()) {
                            link.fail("its handshake takes too long for a lease");
                        }
                    },
                    HANDSHAKE_WITHIN);
        }
    }

    /** Sends the next votes over a new connection as well, unless the last one is new. */
    void reconnect(String voter) {
        Used used = proposedOn.get(voter);
        if (used != null && links.loop.nanoTime() - used.since > Time.SECOND / 2) {
            proposedOn.put(voter, new Used(used.link, links.loop.nanoTime()));
            links.bypass(voter);
            resting.remove(voter);
        }
    }

    private @Nullable Link forVotes(String member) {
        // The link that has just worked is the best bet for an answer.
        if (arrivedOn != null && arrivedOn.member().equals(member)) {
            return arrivedOn;
        }
        return resting.contains(member) ? null : links.toLastAddress(member);
    }

    @Override
    public void onFrame(Link link, Frame frame) {
        LeaseMessage received = LeaseCodec.decode(frame.body());
        if (received == null) {
            links.counters.add(LinkCount.LINK_FRAMES_DROPPED, 1);
            return;
        }
        LeaseMessage message = received.unmarked();
        // An Ask or a Held that arrives after its Drop would block the name for good.
        if (message instanceof LeaseMessage.OfClaims && !link.admitInOrder(Frame.Kind.LEASE)) {
            return;
        }
        arrivedOn = message.asks() ? link : null;
        try {
            onMessage.accept(link.member(), received);
        } finally {
            arrivedOn = null;
        }
    }

    @Override
    public void onDown(Link link, String reason) {
        String member = link.member();
        if (resting.add(member)) {
            links.loop.schedule(() -> resting.remove(member), REDIAL_AFTER);
        }
        onLoss.accept(member);
    }
}
