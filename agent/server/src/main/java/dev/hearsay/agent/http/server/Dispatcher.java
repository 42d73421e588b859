package dev.hearsay.agent.http.server;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.access.Forbidden;
import dev.hearsay.agent.access.RouteScopes;
import dev.hearsay.agent.access.Token;
import dev.hearsay.agent.http.json.Json;
import dev.hearsay.agent.http.json.Problem;
import dev.hearsay.node.feature.NoDataYet;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.handler.codec.http.HttpRequest;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a {@link RouteTable} at one address. Each request gets a thread, and passes the checks of syntax, method, load and
 * access, in that order. Every failure becomes a {@link Problem} in JSON, and every answer is counted.
 */
public final class Dispatcher implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);
    /** The Retry-After of a 503 that names no time. A guess. */
    private static final int RETRY_SECONDS = 5;

    private final HttpListener listener;
    private final HttpLimits limits;
    private final HttpMeters meters;
    private final AccessRules access;
    private final RouteTable table;
    private final Semaphore free;
    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("http"));
    /** Belongs to the event loop. */
    private int connections;

    private Dispatcher(
            HttpListener listener, HttpLimits limits, HttpMeters meters, AccessRules access, RouteTable table) {
        this.listener = listener;
        this.limits = limits;
        this.meters = meters;
        this.access = access;
        this.table = table;
        this.free = new Semaphore(limits.requests());
    }

    /** Starts to answer on a bound socket. */
    public static Dispatcher start(
            ServerSocketChannel socket, HttpLimits limits, HttpMeters meters, AccessRules access, RouteTable table) {
        HttpListener listener = new HttpListener(socket, "http-io");
        Dispatcher dispatcher = new Dispatcher(listener, limits, meters, access, table);
        listener.accept(new ChannelInitializer<>() {
            @Override
            protected void initChannel(Channel channel) {
                dispatcher.accept(channel);
            }
        });
        return dispatcher;
    }

    /** Binds an address and starts to answer {@linkplain AccessRules#withoutToken without a token}. */
    public static Dispatcher startOpen(InetSocketAddress at, HttpLimits limits, RouteTable table) throws IOException {
        return start(
                HttpListener.bind(at, limits.connections()),
                limits,
                new HttpMeters(),
                AccessRules.withoutToken(at),
                table);
    }

    public InetSocketAddress address() {
        return listener.address();
    }

    /** Waits at most this long for the running requests to end. If they do, admits no further one. */
    public void awaitIdle(long millis) {
        try {
            if (!free.tryAcquire(limits.requests(), millis, TimeUnit.MILLISECONDS)) {
                LOG.info("{} HTTP requests are cut off", limits.requests() - free.availablePermits());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops listening and closes every connection. */
    @Override
    public void close() {
        listener.close();
        threads.shutdown();
    }

    private void accept(Channel channel) {
        access.secure(channel);
        countConnection(channel, 1);
        channel.closeFuture().addListener(closed -> countConnection(channel, -1));
        HttpConnection.install(
                channel,
                limits.headerBytes(),
                limits.idle(),
                (connection, head) ->
                        new ThreadedRequest(connection, head, limits, request -> threads.execute(() -> run(request))));
    }

    /** At the limit, leaves further clients in the kernel's queue. */
    private void countConnection(Channel channel, int change) {
        connections += change;
        channel.parent().config().setAutoRead(connections < limits.connections());
    }

    private void run(ThreadedRequest request) {
        Response response = new Response(request);
        String route = null;
        boolean admitted = false;
        String path = "";
        Token token = null;
        try {
            RequestHead head = parse(request.head, response);
            admit(head);
            admitted = true;
            path = head.path();
            token = access.check(head, table.isOpen(path), response);
            request.connection.closeIfRevoked(token, () -> access.token(head));
            route = answer(head, token, request, response);
        } catch (Problem problem) {
            refuse(problem, response);
        } finally {
            if (admitted) {
                free.release();
                meters.addUnderWay(-1);
            }
            // The decoder invents a GET for what it cannot read.
            String method = request.head.decoderResult().isSuccess()
                    ? request.head.method().name()
                    : "";
            meters.answered(method, route, response.status());
            access.audit().record(token, request.connection.client(), method, path, response.status());
            request.connection.finish(response.keepsConnection());
        }
    }

    private RequestHead parse(HttpRequest request, Response response) throws Problem {
        try {
            return RequestHead.of(request, limits.headerBytes());
        } catch (Problem malformed) {
            response.endConnection();
            throw malformed;
        }
    }

    private void admit(RequestHead head) throws Problem {
        if (!HttpMeters.METHODS.contains(head.method().name())) {
            throw new Problem(501, "no_such_method", "unknown HTTP method");
        }
        if (!free.tryAcquire()) {
            String message = limits.requests() + " requests are under way, which is the limit; try again later";
            throw new Problem(503, "too_many_requests", message);
        }
        meters.addUnderWay(1);
    }

    /** Runs the request's route, and returns its path for the metrics. */
    private String answer(RequestHead head, Token token, InputStream body, Response response) throws Problem {
        Route route = table.find(head, response);
        try {
            RouteScopes.OWN.authorize(token, route.method().name(), route.path());
            new Call(head, token, body, response, route, limits).run();
            response.close();
        } catch (Forbidden e) {
            refuse(Problem.forbidden(e), response);
        } catch (NoDataYet e) {
            refuse(new Problem(503, "unavailable", e), response);
        } catch (Problem problem) {
            refuse(problem, response);
        } catch (Exception e) {
            if (e instanceof IOException && response.isCommitted()) {
                LOG.debug("A client left before its answer was complete", e);
            } else {
                LOG.error("{} {} failed", head.method(), head.path(), e);
                refuse(new Problem(500, "internal", "internal error; see the agent's log"), response);
            }
        }
        return route.path();
    }

    private void refuse(Problem problem, Response response) {
        if (response.isCommitted()) {
            return;
        }
        meters.refused(problem.code());
        if (problem.retryAfterSeconds() > 0 || problem.status() == 503) {
            response.header(
                    "Retry-After", problem.retryAfterSeconds() > 0 ? problem.retryAfterSeconds() : RETRY_SECONDS);
        }
        try {
            response.send(problem.status(), Route.JSON, Json.bytes(problem.body()));
        } catch (IOException e) {
            LOG.debug("A client left before it could be refused", e);
        }
    }
}
