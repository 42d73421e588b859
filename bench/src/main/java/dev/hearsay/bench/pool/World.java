package dev.hearsay.bench.pool;

import dev.hearsay.core.Address;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Config;
import dev.hearsay.core.Identity;
import dev.hearsay.core.Message;
import dev.hearsay.core.Node;
import dev.hearsay.core.Prng;
import dev.hearsay.core.Versions;
import dev.hearsay.core.membership.AdmissionCheck;
import dev.hearsay.core.membership.DenseMemberTable;
import dev.hearsay.core.membership.Member;
import dev.hearsay.core.membership.MemberClaim;
import dev.hearsay.core.membership.MemberState;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.experiment.spread.SharingDelegate;
import dev.hearsay.wire.AnnouncedPeers;
import dev.hearsay.wire.Capability;
import dev.hearsay.wire.MemberlistSizes;
import dev.hearsay.wire.Tags;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** All members of a pool but the agent, each with three tags and a loopback address of its own. For one thread. */
final class World implements AutoCloseable {
    private static final List<String> ROLES = List.of("web", "cache", "worker", "db");
    private static final int ZONES = 3;
    private static final long SEED = 1;

    private final EventLoop loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory()).next();
    private final List<StandIn> running = new ArrayList<>();
    private final Prng random = new Prng(SEED);
    private final Address agent;
    private final Node node;
    private final Twin twin;
    private final int port;
    private int started;

    /** An empty world in the /16 network of the agent, which has the first address there. */
    World(Address agent) {
        this.agent = agent;
        port = agent.port() + agent.ip()[1];
        MemberClaim first = claim(0);
        node = new Node(
                new Identity(first.node(), first.address(), first.meta(), first.versions(), first.incarnation()),
                Config.lan(),
                new DenseMemberTable(),
                new MemberlistSizes(),
                SEED,
                new AnnouncedPeers(),
                AdmissionCheck.ANYBODY,
                new SharingDelegate(StateConfig.DEFAULTS));
        twin = new Twin(node, loop, agent);
    }

    /** Starts so many members, which have known each other for long. Returns an address to join them at. */
    Address start(int members) {
        // One listener for all addresses halves the number of open files.
        new ServerBootstrap()
                .group(loop)
                .channel(NioServerSocketChannel.class)
                .childHandler(new ChannelInitializer<SocketChannel>() {
                    @Override
                    protected void initChannel(SocketChannel stream) {
                        twin.accept(stream);
                    }
                })
                .bind(port)
                .syncUninterruptibly();
        List<MemberClaim> known = new ArrayList<>();
        while (known.size() < members) {
            known.add(startMember());
        }
        loop.submit(() -> {
                    node.state().onClock(System.currentTimeMillis(), System.nanoTime());
                    node.start(known, System.nanoTime(), twin);
                })
                .syncUninterruptibly();
        return known.get(0).address();
    }

    /** A random member crashes, a new one joins, and the pool gossips about both. */
    void replaceOne() {
        // The first member is the twin's own.
        StandIn victim = running.remove(1 + random.below(running.size() - 1));
        victim.crash();
        MemberClaim gone = victim.claim();
        MemberClaim newcomer = startMember();
        List<Message> news = List.of(
                new Member(newcomer, false, 0).toAlive(),
                new Message.Suspect(gone.node(), gone.incarnation(), newcomer.node()),
                new Message.Dead(gone.node(), gone.incarnation(), newcomer.node()));
        loop.execute(() -> news.forEach(each -> node.onMessage(newcomer.address(), each, 0, System.nanoTime(), twin)));
    }

    /** How many members have been replaced. */
    int replaced() {
        return started - running.size();
    }

    /** The names of the members that run. */
    List<String> names() {
        return running.stream().map(member -> member.claim().node()).toList();
    }

    @Override
    public void close() {
        loop.parent().shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private MemberClaim startMember() {
        StandIn member = new StandIn(claim(started++), loop, twin);
        twin.play(member);
        running.add(member);
        return member.claim();
    }

    private MemberClaim claim(int number) {
        String role = ROLES.get(number % ROLES.size());
        Map<String, String> tags =
                new TreeMap<>(Map.of("role", role, "zone", "zone-" + number % ZONES, "version", "1.4.2"));
        // The twin serves no links.
        Set<Capability> played = EnumSet.copyOf(Capability.ours());
        played.remove(Capability.LINKS);
        Bytes meta = Tags.encode(tags, played);
        int host = number + 2;
        Address address = Address.ipv4(127, agent.ip()[1], host >> 8, host & 0xFF, port);
        return new MemberClaim(
                String.format(Locale.ROOT, "%s-%05d", role, number),
                1,
                address,
                meta,
                Versions.SERF,
                MemberState.ALIVE);
    }
}
