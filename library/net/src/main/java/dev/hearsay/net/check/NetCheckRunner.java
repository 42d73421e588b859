package dev.hearsay.net.check;

import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.net.transport.Transport;
import dev.hearsay.node.service.CheckRunner;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * The checks of one node. Its threads start with the first check that needs them. Thread-safe.
 *
 * <p>A check beyond a bound waits for its turn and keeps its status. Its timeout counts from its start, so hanging targets can delay a
 * healthy one but cannot make it critical. Each registered check waits at most once.
 */
public final class NetCheckRunner implements CheckRunner {
    /** Most HTTP, TCP and gRPC checks at a time. Each takes a socket, but no thread. */
    public static final int MAX_CONNECTIONS = 256;

    /** Most script checks at a time. Each takes a process and a thread. */
    public static final int MAX_SCRIPTS = 32;

    private final Transport transport;
    private final ThreadFactory threads;
    private final boolean scriptsAllowed;

    private @Nullable NetworkChecks network;
    private @Nullable ScriptChecks scripts;
    private boolean closed;

    /** Starts nothing. */
    public NetCheckRunner(Transport transport, ThreadFactory threads, boolean scriptsAllowed) {
        this.transport = transport;
        this.threads = threads;
        this.scriptsAllowed = scriptsAllowed;
    }

    @Override
    public void admit(CheckTarget target) {
        switch (target) {
            case CheckTarget.Script _
            when !scriptsAllowed ->
                throw new IllegalArgumentException(
                        "script checks are disabled: allow them with Hearsay.Builder.scriptChecks(true)");
            case CheckTarget.Http http -> {
                var _ = HttpAttempt.endpointOf(http);
            }
            case CheckTarget.Grpc _ -> requireHttp2();
            case CheckTarget.Script _, CheckTarget.Tcp _, CheckTarget.Ttl _ -> {}
        }
    }

    private static void requireHttp2() {
        try {
            Class.forName("io.netty.handler.codec.http2.Http2FrameCodec", false, NetCheckRunner.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            boolean module = NetCheckRunner.class.getModule().isNamed();
            throw new IllegalArgumentException(
                    "gRPC checks need io.netty:netty-codec-http2: add it to your dependencies in the version of your Netty"
                            + (module ? ", and 'requires io.netty.codec.http2;' to your module" : ""),
                    e);
        }
    }

    @Override
    public synchronized CompletableFuture<Result> run(CheckTarget target, Duration timeout) {
        if (closed) {
            return CompletableFuture.failedFuture(new IllegalStateException("the member has stopped"));
        }
        if (target instanceof CheckTarget.Script script) {
            if (scripts == null) {
                scripts = new ScriptChecks(threads, MAX_SCRIPTS);
            }
            return scripts.run(script, timeout);
        }
        if (network == null) {
            network = new NetworkChecks(transport, threads, MAX_CONNECTIONS);
        }
        return network.run(target, timeout);
    }

    /** Ends the threads, after the node has cancelled its runs. Completes when all scripts have been killed. */
    public synchronized CompletableFuture<Void> close() {
        closed = true;
        if (network != null) {
            network.close();
        }
        return scripts == null ? CompletableFuture.completedFuture(null) : scripts.stop();
    }
}
