package dev.hearsay.net.check;

import dev.hearsay.net.transport.Transport;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Connects to the addresses of a host in turn, since a service on {@code localhost} often listens on only one. Used on the loop. */
@SuppressWarnings("FutureReturnValueIgnored") // Each outcome goes to the attempt.
final class Dialer {
    private final Transport transport;
    private final EventLoop loop;
    private final ExecutorService resolvers;

    /** A lookup blocks and cannot be cancelled. One thread for each name keeps a slow name from delaying the others. */
    private final Map<String, CompletableFuture<List<InetAddress>>> lookups = new LinkedHashMap<>();

    Dialer(Transport transport, EventLoop loop, ThreadFactory threads) {
        this.transport = transport;
        this.loop = loop;
        this.resolvers = Executors.newCachedThreadPool(threads);
    }

    void dial(Attempt attempt, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        resolve(attempt.endpoint().host())
                .thenAcceptAsync(addresses -> connect(attempt, addresses, deadline), loop)
                .whenCompleteAsync(
                        (started, failure) -> {
                            if (failure != null) {
                                attempt.fail(failure);
                            }
                        },
                        loop);
    }

    private CompletableFuture<List<InetAddress>> resolve(String host) {
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        if (literal != null) {
            return CompletableFuture.completedFuture(List.of(literal));
        }
        return lookups.computeIfAbsent(
                host,
                name -> CompletableFuture.supplyAsync(() -> lookUp(name), resolvers)
                        .whenCompleteAsync((addresses, failure) -> lookups.remove(name), loop));
    }

    private static List<InetAddress> lookUp(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException e) {
            throw new CompletionException(e);
        }
    }

    private void connect(Attempt attempt, List<InetAddress> addresses, long deadline) {
        if (attempt.ended()) {
            return;
        }
        attempt.awaits("connection");
        boolean last = addresses.size() == 1;
        // An address that drops packets gets only its share of the time.
        long share = TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()) / addresses.size();
        ChannelFuture connecting = new Bootstrap()
                .group(loop)
                .channel(transport.streamType())
                .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, last ? 0 : (int) Math.max(1, share))
                .handler(new ChannelInboundHandlerAdapter())
                .connect(addresses.get(0), attempt.endpoint().port());
        attempt.onEnd(loop, () -> connecting.channel().close());
        connecting.addListener(done -> {
            if (done.isSuccess()) {
                attempt.connected(connecting.channel());
            } else if (last) {
                attempt.fail(done.cause());
            } else {
                connect(attempt, addresses.subList(1, addresses.size()), deadline);
            }
        });
    }

    void close() {
        resolvers.shutdownNow();
    }
}
