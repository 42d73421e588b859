package dev.hearsay.node.link;

import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.core.Address;
import dev.hearsay.core.Event;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.Trailer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The links to one member, and which of them takes the next frame. A link has at most one {@link Role}. One without a role
 * finishes its calls, and closes when it is idle. On the loop.
 *
 * <pre>
 * event                               if                                     then
 * a frame is to be sent               the current link's member is absent    the frame is refused
 *                                     there is no usable current link        a new link is CURRENT
 * ... to a member that is not live    there is no usable or insisting link   a new link is INSISTING
 * ... with shared state               the current link is quiet              a new link is BRIEF
 * the member's own link is admitted   its name is contested                  nothing changes
 *                                     the current link is busy and usable    nothing changes
 *                                     otherwise                              that link is CURRENT
 * the current link fails its check    its spare is still there               the spare is CURRENT
 * a second process claims the name    the member has dialed the current link no link is CURRENT
 * the member restarts                 a link is open                         that link has no role
 * a link closes                                                              it has no role
 * </pre>
 *
 * <p>A link is usable unless it has been silent since its member was declared failed.
 */
final class MemberLinks {
    private enum Role {
        /** Takes all frames to a live member, and so keeps their order. */
        CURRENT,
        /** Leads to the last address of a member that is not live. Requests must not wait on it. */
        INSISTING,
        /**
         * Takes shared state in place of a quiet link. A {@link HalfOpenCheck} can cost the other end's calls, which is too
         * much for work in the background.
         */
        BRIEF
    }

    private final Links links;
    private final String name;
    private final List<Link> all = new ArrayList<>(1);
    private final Map<Role, Link> roles = new EnumMap<>(Role.class);

    /** The member's address while a second process claims its name. Either process may dial this member. */
    private @Nullable Address contestedAt;

    MemberLinks(Links links, String name) {
        this.links = links;
        this.name = name;
    }

    @Nullable Link current() {
        return roles.get(Role.CURRENT);
    }

    private @Nullable Link usable() {
        Link link = current();
        return link == null || link.isSilentSinceVerdict() ? null : link;
    }

    /** See {@link Links#to}. */
    Link toLive() {
        Link link = current();
        String absence = link == null ? null : link.absence();
        if (absence != null) {
            throw unreachable(absence);
        }
        link = usable();
        return link != null ? link : dial(Role.CURRENT, liveAddress());
    }

    /** See {@link Links#toLastAddress}. */
    Link toLastAddress() {
        Member known = links.loop.member(name);
        if (known == null || known.claimed().live() || links.loop.stopped()) {
            return toLive();
        }
        Link link = last();
        return link != null ? link : dial(Role.INSISTING, linkAddress(known));
    }

    /** Returns the link of {@link #toLastAddress}, if there is one. */
    @Nullable Link last() {
        Link link = usable();
        return link != null ? link : roles.get(Role.INSISTING);
    }

    /** See {@link Links#forState}. */
    @Nullable Link forState() {
        Link link = usable();
        if (link != null && !link.mayBeHalfOpen()) {
            return toLive();
        }
        Link brief = roles.get(Role.BRIEF);
        if (brief != null && !brief.isSilentSinceVerdict() && !brief.mayBeHalfOpen()) {
            return brief;
        }
        if (links.isCrowded()) {
            return null;
        }
        return link == null ? toLive() : dial(Role.BRIEF, liveAddress());
    }

    /** Dials a link that may {@linkplain #replace replace} this one. Returns null if there is no use or no room for it. */
    @Nullable Link dialSpare(Link link) {
        Member known = links.loop.member(name);
        return link == current() && known != null && known.claimed().live() ? dialBeside(known.address()) : null;
    }

    /** Dials a link without a role. Returns null if there is no room for it. */
    @Nullable Link dialBeside(Address address) {
        if (links.isFull()) {
            return null;
        }
        Link link = links.add().want();
        link.dial(this, address);
        return link;
    }

    private Link dial(Role role, Address address) {
        Link link = links.addWithinLimit(name);
        roles.put(role, link);
        link.dial(this, address);
        return link;
    }

    /** Sends the next frames on the spare, or on a new link. Returns false if later frames may have taken another link. */
    boolean replace(Link link, @Nullable Link spare) {
        boolean wasCurrent = roles.remove(Role.CURRENT, link);
        if (wasCurrent && spare != null && all.contains(spare)) {
            roles.put(Role.CURRENT, spare);
        }
        return wasCurrent;
    }

    /** A member dials only when it has no link that answers, so it may have aborted the earlier one unheard. */
    void onAdmitted(Link link) {
        Link earlier = usable();
        if (contestedAt == null && (earlier == null || earlier.drained() || earlier.absence() != null)) {
            roles.put(Role.CURRENT, link);
        }
    }

    /** Only a link that this member has dialed is sure to reach the holder of a contested name. */
    void onEvent(Event.MemberEvent event) {
        Member member = event.member();
        if (event instanceof Event.NameConflict) {
            contestedAt = member.address();
            roles.computeIfPresent(Role.CURRENT, (role, link) -> link.isInbound() ? null : link);
        } else if (!member.claimed().live() || !Objects.equals(member.address(), contestedAt)) {
            contestedAt = null;
        }
        links.remember(this);
    }

    /** Lets each link compare itself with the member list. */
    void onMemberChanged() {
        List.copyOf(all).forEach(Link::onMemberChanged);
    }

    /** Makes the next frame take another link. */
    void stopSendingOn(Link link) {
        roles.values().remove(link);
    }

    /** The link has been dialed, or has said who has dialed it. */
    void add(Link link) {
        all.add(link);
        links.remember(this);
    }

    void onClosed(Link link) {
        all.remove(link);
        stopSendingOn(link);
        links.remember(this);
    }

    /** Returns the links whose handshakes have ended earlier. */
    List<Link> before(Link link) {
        return all.stream().filter(other -> other.precedes(link)).toList();
    }

    String name() {
        return name;
    }

    /** Returns whether there is nothing to remember. */
    boolean isEmpty() {
        return all.isEmpty() && contestedAt == null;
    }

    private Address liveAddress() {
        Member member = links.loop.member(name);
        if (links.loop.stopped()) {
            throw unreachable("this member is closed");
        }
        if (member == null) {
            throw unreachable("no member has that name");
        }
        // Damping is one node's view. Both ends must agree on a link, so a damped member that answers has one.
        if (!member.claimed().live()) {
            throw unreachable(member.state() == MemberState.LEFT ? "it has left" : "it has failed");
        }
        return linkAddress(member);
    }

    private Address linkAddress(Member member) {
        if (!Trailer.decode(member.meta()).capabilities().contains(Capability.LINKS)) {
            throw new UnsupportedMemberException(
                    name,
                    "member '" + name + "' cannot take requests: it lacks the capability 'links', "
                            + "as Serf does. Use a query instead");
        }
        return member.address();
    }

    private RuntimeException unreachable(String reason) {
        return Links.unreachable(name, reason, false);
    }
}
