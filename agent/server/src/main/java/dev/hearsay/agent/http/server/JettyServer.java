package dev.hearsay.agent.http.server;

import dev.hearsay.agent.http.json.Problem;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import jakarta.servlet.DispatcherType;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ServerSocketChannel;
import java.util.EnumSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.eclipse.jetty.ee10.servlet.FilterHolder;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.LowResourceMonitor;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server at one address, whatever it answers: Jetty within bounds, with checks of who may ask, and refusals of one shape. {@link #bind}
 * comes first and {@link #start} may take its time: whoever connects meanwhile waits in the kernel's queue. Each request has a thread while
 * it is under way.
 */
public final class JettyServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(JettyServer.class);
    /** Threads for what is no request: accepting, selecting, and answering those for whom there is no room. */
    private static final int SPARE_THREADS = 16;
    /** How long the end waits for Jetty's own threads; they take some ten milliseconds. */
    private static final long END_MILLIS = 10_000;

    private final ServerSocketChannel socket;
    private final InetSocketAddress address;
    private final HttpLimits limits;
    private final HttpMeters meters;
    private final RequestLimiter requests;
    private final AccessCheck access;
    private final Content content;
    private final CompletableFuture<Javalin> started = new CompletableFuture<>();

    /**
     * What a server answers with.
     *
     * @param handlers adds what answers
     * @param allowed the methods that a request's path has, as the header {@code Allow} lists them
     * @param open whether what is asked for is there without the token, too
     * @param index where to look instead of a path that is not there
     */
    public record Content(
            Consumer<JavalinConfig> handlers,
            Function<Context, String> allowed,
            Predicate<Context> open,
            String index) {}

    /**
     * A server that has not started.
     *
     * @param socket bound
     * @param token what clients must present at that moment; empty for nothing
     */
    public JettyServer(
            ServerSocketChannel socket, HttpLimits limits, HttpMeters meters, Supplier<String> token, Content content) {
        this.socket = socket;
        this.address = (InetSocketAddress) socket.socket().getLocalSocketAddress();
        this.limits = limits;
        this.meters = meters;
        this.requests = new RequestLimiter(limits, meters);
        this.access = new AccessCheck(address, token);
        this.content = content;
    }

    /**
     * Binds an address.
     *
     * @param at where; port 0 takes a free one, see {@link #address}
     * @throws IOException if it cannot be bound
     */
    public static ServerSocketChannel bind(InetSocketAddress at, HttpLimits limits) throws IOException {
        ServerSocketChannel socket = ServerSocketChannel.open();
        try {
            socket.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            return socket.bind(at, limits.connections());
        } catch (IOException e) {
            socket.close();
            throw e;
        }
    }

    /** A server for what holds no secret and does nothing: it asks for no token. It answers when this returns. */
    public static JettyServer startOpen(InetSocketAddress at, HttpLimits limits, Content content) throws IOException {
        HttpMeters meters = new HttpMeters(new SimpleMeterRegistry());
        JettyServer server = new JettyServer(bind(at, limits), limits, meters, () -> "", content);
        server.start();
        return server;
    }

    /** Where it listens. */
    public InetSocketAddress address() {
        return address;
    }

    /** Begins to answer; returns when it does. If that fails, it is closed. */
    public void start() {
        try {
            started.complete(Javalin.create(this::configure).start());
        } catch (RuntimeException | LinkageError e) {
            closeSocket();
            started.completeExceptionally(e);
            throw e;
        }
    }

    /** Lets no request in any more, and waits for those under way, at most so long. */
    public void awaitIdle(long millis) {
        requests.awaitIdle(millis);
    }

    /** Closes every connection and stops listening. Waits for the start, if that is under way. */
    @Override
    public void close() {
        // Jetty waits without a bound for its selectors to end, which once they did not: no end here hangs on that.
        Thread stopping = new Thread(
                () -> started.handle((app, failed) -> app == null ? null : app.stop())
                        .join(),
                "http-stop");
        stopping.setDaemon(true);
        stopping.start();
        try {
            stopping.join(END_MILLIS);
            if (stopping.isAlive()) {
                LOG.warn(
                        "The HTTP server has not ended within {} ms; its threads are left to the end of the process",
                        END_MILLIS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        closeSocket();
    }

    private void closeSocket() {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("closing the HTTP listener", e);
        }
    }

    private void configure(JavalinConfig config) {
        config.startup.showJavalinBanner = false;
        config.startup.showOldJavalinVersionWarning = false;
        config.startup.startupWatcherEnabled = false;
        config.http.prefer405over404 = true;
        config.http.compressionStrategy = CompressionStrategy.NONE;
        config.routes.exception(Problem.class, this::refuse);
        config.routes.exception(HttpResponseException.class, this::refuse);
        config.routes.exception(Exception.class, this::fail);
        QueuedThreadPool threads = new QueuedThreadPool(limits.requests() + SPARE_THREADS, 4);
        threads.setName("http");
        threads.setDaemon(true);
        config.jetty.threadPool = threads;
        config.jetty.modifyServer(this::modify);
        config.jetty.modifyServletContextHandler(
                handler -> handler.addFilter(new FilterHolder(requests), "/*", EnumSet.of(DispatcherType.REQUEST)));
        config.jetty.modifyHttpConfiguration(this::modify);
        config.jetty.addConnector(this::connector);
        config.routes.before(context -> access.check(context, content.open().test(context)));
        content.handlers().accept(config);
    }

    private void modify(Server server) {
        // Jetty's own patience is with idle connections, too.
        server.setStopTimeout(0);
        // Javalin adds this monitor, which wakes every second. The limits here keep the threads from running out.
        server.getBeans(LowResourceMonitor.class).forEach(server::removeBean);
        server.setErrorHandler(new JettyErrors(meters));
        server.addBean(new NetworkConnectionLimit(limits.connections(), server));
    }

    private void modify(HttpConfiguration config) {
        config.setRequestHeaderSize(limits.headerBytes());
        // Names in paths may be any bytes, and no rule here goes by paths: what is ambiguous for other servers is a
        // name for this one. Only pages go by paths, and they take none that can be written in two ways.
        config.setUriCompliance(UriCompliance.LEGACY.with(
                "names",
                UriCompliance.Violation.BAD_UTF8_ENCODING,
                UriCompliance.Violation.TRUNCATED_UTF8_ENCODING,
                UriCompliance.Violation.SUSPICIOUS_PATH_CHARACTERS));
    }

    private Connector connector(Server server, HttpConfiguration config) {
        ServerConnector connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(config));
        connector.setIdleTimeout(limits.idle().toMillis());
        try {
            connector.open(socket);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return connector;
    }

    private void refuse(Problem problem, Context ctx) {
        try {
            if (!ctx.res().isCommitted()) {
                RequestLimiter.refuse(ctx.res(), problem, meters);
            }
        } catch (IOException e) {
            LOG.debug("a client is gone before it could be refused", e);
        }
    }

    private void refuse(HttpResponseException refusal, Context ctx) {
        if (refusal.getStatus() == 405) {
            String methods = content.allowed().apply(ctx);
            ctx.header("Allow", methods);
            String message = "the method " + ctx.req().getMethod() + " is not one of this path's: " + methods;
            refuse(new Problem(405, "method_not_allowed", message, null), ctx);
        } else if (refusal.getStatus() == 404) {
            String message = "there is nothing at " + ctx.path() + "; see " + content.index();
            refuse(new Problem(404, "not_found", message, null), ctx);
        } else {
            refuse(JettyErrors.problem(refusal.getStatus(), refusal.getMessage()), ctx);
        }
    }

    private void fail(Exception failure, Context ctx) {
        if (failure instanceof IOException) {
            LOG.debug("a client is gone before it was answered", failure);
            return;
        }
        LOG.error("{} {} failed", ctx.method(), ctx.path(), failure);
        refuse(new Problem(500, "internal", "this is a fault of Hearsay; its log says more", null), ctx);
    }
}
