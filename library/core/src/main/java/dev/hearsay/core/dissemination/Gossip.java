package dev.hearsay.core.dissemination;

import dev.hearsay.core.Address;
import dev.hearsay.core.Config;
import dev.hearsay.core.Message;
import dev.hearsay.core.Outbox;
import dev.hearsay.core.Prng;
import dev.hearsay.core.Sizes;
import dev.hearsay.core.Timer;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.membership.MemberTable;
import dev.hearsay.core.membership.Peers;
import dev.hearsay.core.membership.Sampling;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Fills packets with hot updates: beside every packet that is sent anyway, and in packets of their own to a few random
 * members each gossip interval (memberlist {@code gossip}). While there is no news, no timer runs.
 */
public final class Gossip {
    /** Most members that one piece of mail goes to, unless it is for all. A guess. */
    public static final int MAIL = 32;

    /** One in this many picks of a member that has left is kept. A guess. */
    private static final int LEFT_ONE_IN = 16;

    private final Config config;
    private final MemberTable table;
    private final Dissemination dissemination;
    private final Sizes sizes;
    private final Prng random;
    private final String self;
    private final Peers peers;

    /** Whether a tick is scheduled. */
    private boolean ticking;

    private long tickedAt;

    public Gossip(
            String self,
            Config config,
            MemberTable table,
            Dissemination dissemination,
            Sizes sizes,
            Peers peers,
            Prng random) {
        this.peers = peers;
        this.self = self;
        this.config = config;
        this.table = table;
        this.dissemination = dissemination;
        this.sizes = sizes;
        this.random = random;
    }

    /** Begins the rounds, at a random phase so that members do not march in step. */
    public void start(Outbox out) {
        ticking = true;
        out.schedule(random.delayBelow(config.gossipIntervalNanos()), new Timer.GossipTick());
    }

    /** Sends one round, and schedules the next if there was news. */
    public void onTick(long now, Outbox out) {
        ticking = false;
        tickedAt = now;
        tickIfNews(now, out);
        round(now, out);
    }

    /** Makes sure of a next tick if there is news and somebody to tell. */
    public void tickIfNews(long now, Outbox out) {
        if (!ticking && dissemination.size() > 0 && anybodyToTell(now)) {
            tickAgain(now, out);
        }
    }

    /** Makes sure of a next tick. It keeps the phase, so that members who hear the same news do not march in step. */
    public void tickAgain(long now, Outbox out) {
        if (!ticking) {
            ticking = true;
            long interval = config.gossipIntervalNanos();
            out.schedule(interval - (now - tickedAt) % interval, new Timer.GossipTick());
        }
    }

    private boolean anybodyToTell(long now) {
        boolean found = table.live() > 1;
        for (int i = 0; !found && i < table.size(); i++) {
            found = worthTelling(table.at(i), now);
        }
        return found;
    }

    /** Sends hot updates to fan-out random members, each packet filled anew; nothing if there is no news. */
    public void round(long now, Outbox out) {
        round(false, now, out);
    }

    /** Sends urgent updates only, in the same way. Returns whether anything was sent. */
    boolean forward(long now, Outbox out) {
        return round(true, now, out);
    }

    private boolean round(boolean urgent, long now, Outbox out) {
        if (dissemination.size() == 0) {
            return false;
        }
        boolean sent = false;
        for (Member member : targets(now)) {
            List<Message> parts = new ArrayList<>();
            int reserved = mayBeReplaced(member) ? sizes.of(addressee(member)) + sizes.perPart() : 0;
            dissemination.take(budget(filledBytes()) - reserved, urgent, parts);
            if (parts.isEmpty() && reserved > 0) {
                continue;
            }
            if (parts.isEmpty()) {
                return sent;
            }
            sendTo(member, parts, out);
            sent = true;
        }
        return sent;
    }

    /**
     * Picks the members for one round. An update is sent only a few times. When most members are gone, they would use up those sends, and
     * the survivors would miss each other's news. So the live go first then.
     */
    private List<Member> targets(long now) {
        List<Member> picked =
                Sampling.pick(table, config.gossipFanout(), random, m -> worthTelling(m, now) && !skips(m));
        if (table.live() <= 1 || table.size() < 2 * table.live()) {
            return picked;
        }
        List<Member> gone = new ArrayList<>(picked);
        gone.removeIf(member -> member.state().live());
        if (gone.size() <= 1) {
            return picked;
        }
        List<Member> targets = new ArrayList<>(Sampling.pickLive(
                table, picked.size() - 1, random, m -> !m.name().equals(self)));
        targets.addAll(gone);
        return targets.subList(0, Math.min(picked.size(), targets.size()));
    }

    /**
     * Skips most picks of a member that has left a large cluster. Such members are half of the list in a quick deploy, and
     * wasting half of the sends makes a miss hundreds of times as likely.
     */
    private boolean skips(Member member) {
        return member.claimed() == MemberState.LEFT && table.live() > MAIL && random.below(LEFT_ONE_IN) != 0;
    }

    /**
     * Sends a message straight to up to {@value #MAIL} members (direct mail: Demers et al. 1987, section 1.2). Gossip
     * reaches the members that this misses.
     */
    public void mail(Message message, Outbox out) {
        mail(message, false, out);
    }

    /** The same, but a busy node puts its {@linkplain BusyMembers#NOTICE notice} in front. */
    void mail(Message message, boolean busy, Outbox out) {
        for (Member member :
                Sampling.pickLive(table, MAIL, random, m -> !m.name().equals(self))) {
            boolean notifies = busy && peers.can(member, Peers.Ability.BUSY_NOTICES);
            sendTo(member, notifies ? List.of(BusyMembers.NOTICE, message) : List.of(message), out);
        }
    }

    /** Mails this node's own news: to all members of a {@linkplain Dissemination#SMALL_POOL small pool}. */
    public void mailOwn(Message message, Outbox out) {
        mailOwn(message, member -> true, out);
    }

    /** The same, but in a small pool only to the members that are wanted. */
    void mailOwn(Message message, Predicate<Member> wanted, Outbox out) {
        if (dissemination.mailReachesAll()) {
            mailToAll(member -> wanted.test(member) ? List.of(message) : List.of(), out);
        } else {
            mail(message, out);
        }
    }

    /** Returns to how many members this node's own mail goes. */
    int ownReceivers() {
        // A node that has left is not among the live members.
        Member own = table.find(self);
        int others = table.live() - (own != null && own.claimed().live() ? 1 : 0);
        return dissemination.mailReachesAll() ? others : MAIL;
    }

    /** Sends each live member its packet, unless that is empty. */
    void mailToAll(Function<Member, List<Message>> parts, Outbox out) {
        for (int i = 0; i < table.live(); i++) {
            Member member = table.at(i);
            List<Message> packet = member.name().equals(self) ? List.of() : parts.apply(member);
            if (!packet.isEmpty()) {
                sendTo(member, packet, out);
            }
        }
    }

    /** Returns the bytes available for parts in a packet that every path carries. */
    int room() {
        return budget(config.filledBytes());
    }

    /** Sends the message, and as many hot updates as fit beside it. */
    public void sendWithNews(Address to, Message message, Outbox out) {
        send(to, withNews(message, filledBytes()), out);
    }

    /**
     * Sends the message in answer to a packet, with as many hot updates as fit beside it.
     *
     * @param most the longest that the packet may be
     * @return the bytes of the packet; 0 if the message alone would be too long, and nothing was sent
     */
    public int answer(Address to, Message message, int most, Outbox out) {
        int alone = sizes.packet(message);
        if (alone > most) {
            return 0;
        }
        List<Message> parts = withNews(message, Math.min(filledBytes(), most));
        send(to, parts, out);
        return parts.size() == 1 ? alone : sizes.packet(new Message.Compound(parts));
    }

    /** Returns whether there are updates to send. */
    public boolean hasNews() {
        return dissemination.size() > 0;
    }

    /** Returns the length of a packet with only that message. */
    public int bytes(Message message) {
        return sizes.packet(message);
    }

    /** Returns the message, and the updates that fit beside it into a packet of that length. */
    private List<Message> withNews(Message message, int packetBytes) {
        if (dissemination.size() == 0) {
            return List.of(message);
        }
        List<Message> parts =
                new ArrayList<>(message instanceof Message.Compound several ? several.parts() : List.of(message));
        dissemination.take(budget(packetBytes) - sizes.of(message) - sizes.perPart(), false, parts);
        return parts;
    }

    /**
     * Sends news to a member. Another cluster may have the address of one that is gone, and would merge with ours once it
     * heard of a live member. A ping in front names the addressee, so that any other node drops the packet.
     */
    private void sendTo(Member member, List<Message> parts, Outbox out) {
        if (!mayBeReplaced(member) || parts.stream().noneMatch(part -> part instanceof Message.Alive)) {
            send(member.address(), parts, out);
            return;
        }
        List<Message> addressed = new ArrayList<>(parts);
        addressed.add(0, addressee(member));
        if (sizes.packet(packet(addressed)) <= config.packetBytes()) {
            send(member.address(), addressed, out);
        }
    }

    private boolean mayBeReplaced(Member member) {
        return !member.claimed().live() || peers.restartNanos(member.meta()) > 0;
    }

    private static Message addressee(Member member) {
        return new Message.Ping(0, member.name(), "", null);
    }

    private static void send(Address to, List<Message> parts, Outbox out) {
        out.send(to, packet(parts));
    }

    static Message packet(List<Message> parts) {
        return parts.size() == 1 ? parts.get(0) : new Message.Compound(List.copyOf(parts));
    }

    /**
     * Returns the size to fill packets to. It is larger than usual if an update needs that, and such a packet may be
     * lost on a narrow path.
     */
    private int filledBytes() {
        int longest = dissemination.longest() + sizes.perPart() + sizes.packetOverhead() + sizes.perCompound();
        return Math.max(config.filledBytes(), Math.min(config.packetBytes(), longest));
    }

    private int budget(int packetBytes) {
        return packetBytes - sizes.packetOverhead() - sizes.perCompound();
    }

    /**
     * Returns whether to gossip to a member. One that has just been given up must learn that it has to refute. One that
     * has just left is told in case the farewell was not its own. Otherwise two halves that take each other for gone
     * would never meet again. A damped member is told like any other: it may be the only way around a cut link.
     */
    private boolean worthTelling(Member member, long now) {
        return !member.name().equals(self)
                && (member.claimed().live() || now - member.since() < config.gossipToTheDeadNanos());
    }
}
