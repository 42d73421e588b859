package dev.hearsay.net;

import dev.hearsay.core.Address;
import dev.hearsay.net.tls.Credentials;
import dev.hearsay.net.tls.TlsGate;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.Traffic;
import io.netty.channel.Channel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Mutual TLS on all connections of one node, and the renewal of its certificates. On the loop. */
final class MemberTls {
    private static final Logger log = LoggerFactory.getLogger(MemberTls.class);

    private final ChannelContext node;
    private final Credentials credentials;

    private final ThreadPoolExecutor reloads;
    private final Set<TlsGate> gates = new HashSet<>();
    private final Map<UUID, RenewableLink> links = new HashMap<>();

    /** The dialed connections that wait for the thread of handshakes. Any thread. */
    private final Map<Channel, Long> waitingSince = new ConcurrentHashMap<>();

    MemberTls(ChannelContext node, Credentials credentials) {
        this.node = node;
        this.credentials = credentials;
        ThreadFactory threads = node.resources().workers().forNodes("hearsay-tls");
        // A thread of its own, so that a flood of handshakes cannot delay shutting a member out.
        this.reloads = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(1),
                threads,
                new ThreadPoolExecutor.DiscardPolicy());
    }

    /** Returns the gate for a connection that this node dials to that address, or with null for one that it accepts. */
    TlsGate gate(Channel channel, @Nullable Address to) {
        Executor handshakes = step -> {
            if (to != null) {
                waitingSince.put(channel, System.nanoTime());
            }
            node.resources().runtime().handshakes().execute(() -> {
                waitingSince.remove(channel);
                if (channel.isActive()) {
                    step.run();
                }
            });
        };
        TlsGate gate = new TlsGate(
                channel, credentials, context -> engine(context, to), handshakes, cause -> onRefusal(channel, cause));
        gates.add(gate);
        channel.closeFuture().addListener(closed -> {
            gates.remove(gate);
            waitingSince.remove(channel);
        });
        node.traffic().count(Traffic.Kind.TLS_HANDSHAKES);
        return gate;
    }

    private static SSLEngine engine(SSLContext context, @Nullable Address to) {
        SSLEngine engine = to == null ? context.createSSLEngine() : context.createSSLEngine(to.host(), to.port());
        engine.setUseClientMode(to != null);
        engine.setNeedClientAuth(true);
        engine.setEnabledProtocols(new String[] {"TLSv1.3"});
        return engine;
    }

    private void onRefusal(Channel channel, SSLException cause) {
        node.traffic().count(Traffic.Kind.TLS_FAILURES);
        node.driver()
                .conditions()
                .observe(
                        ConditionKind.TLS_REFUSED,
                        "TLS with " + TcpTransport.peer(channel).host() + " failed: " + cause.getMessage(),
                        "compare the clocks, certificates, CAs and TLS peers of both sides");
    }

    /** Returns by how many nanoseconds this node's own handshakes overrun a probe timeout. It must not blame peers for that. */
    long lag(long now) {
        long longest = 0;
        for (long since : waitingSince.values()) {
            longest = Math.max(longest, now - since);
        }
        return Math.max(0, longest - node.resources().settings().config.probeTimeoutNanos());
    }

    /** Returns the open links by their secret ids. */
    Map<UUID, RenewableLink> links() {
        return links;
    }

    /** Reloads the credentials and applies them to the open connections, until the node stops. */
    void poll() {
        NodeDriver driver = node.driver();
        SSLContext before = credentials.context();
        reloads.execute(() -> {
            credentials.reload(driver.conditions(), ConditionKind.TLS_FILES_UNUSABLE, ConditionKind.TLS_EXPIRING);
            if (!before.equals(credentials.context())) {
                driver.execute(this::recheck);
            }
        });
        long second = TimeUnit.SECONDS.toNanos(1);
        driver.scheduleWithSlack(this::poll, (Credentials.RELOAD_SECONDS - 1) * second, second);
        recheck();
    }

    private void recheck() {
        if (!node.driver().stopped()) {
            Map<String, Integer> closed = new TreeMap<>();
            List.copyOf(gates).forEach(gate -> gate.recheck().ifPresent(cause -> closed.merge(cause, 1, Integer::sum)));
            closed.forEach((cause, count) ->
                    log.info("closed {} of its TLS connections: {}", count, cause.replaceAll("\\p{Cc}+", " ")));
            List.copyOf(links.values()).forEach(RenewableLink::renewIfOutdated);
        }
    }

    void close() {

        reloads.shutdown();
    }
}
