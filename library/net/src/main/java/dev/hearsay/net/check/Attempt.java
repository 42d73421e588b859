package dev.hearsay.net.check;

import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.node.service.CheckRunner.Result;
import dev.hearsay.node.text.HostPort;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.NotSslRecordException;
import java.io.IOException;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One request of a check, over a new connection. The first verdict counts. Used on the loop. */
abstract class Attempt {
    static final String USER_AGENT = "Hearsay Health Check";

    private final HostPort endpoint;
    private final CompletableFuture<Result> result;
    private String awaited = "address for this name";

    Attempt(HostPort endpoint, CompletableFuture<Result> result) {
        this.endpoint = endpoint;
        this.result = result;
    }

    /** Returns the start of the output. All members see it, so it must not contain credentials. */
    abstract String title();

    /** Sends the request, and has the response lead to {@link #finish}. */
    abstract void ask(Channel channel) throws GeneralSecurityException;

    /** Returns the target that decides in place of this one's verdict, after a redirect; otherwise null. */
    @Nullable CheckTarget next() {
        return null;
    }

    final HostPort endpoint() {
        return endpoint;
    }

    /** Names what is missing if the time runs out. */
    final void awaits(String what) {
        awaited = what;
    }

    final void connected(Channel channel) {
        awaits("response");
        try {
            ask(channel);
        } catch (GeneralSecurityException | RuntimeException | LinkageError e) {
            fail(e);
        }
    }

    final boolean ended() {
        return result.isDone();
    }

    /** Runs the action after the verdict, or when the run is cancelled. */
    final void onEnd(Executor loop, Runnable action) {
        var _ = result.whenCompleteAsync((verdict, cancelled) -> action.run(), loop);
    }

    final void finish(HealthStatus status, String why) {
        result.complete(new Result(status, title() + ": " + why));
    }

    final void timeOut(Duration timeout) {
        fail("no " + awaited + " within " + Output.duration(timeout));
    }

    void fail(String why) {
        finish(HealthStatus.CRITICAL, why);
    }

    final void fail(Throwable failure) {
        Throwable root = failure;
        boolean certificate = false;
        while (root.getCause() != null) {
            root = root.getCause();
            certificate |= root instanceof CertificateException;
        }
        String message = Objects.requireNonNullElse(root.getMessage(), root.toString());
        if (certificate) {
            fail("the certificate is not accepted (" + message
                    + "). Correct it, add its issuer to the JVM's trust store, or set TLSSkipVerify");
        } else if (root instanceof NotSslRecordException) {
            fail("the server does not speak TLS");
        } else if (root instanceof SSLException) {
            fail("TLS failed: " + message);
        } else if (root instanceof UnknownHostException) {
            fail("unknown host");
        } else {
            fail(root instanceof IOException ? message : root.toString());
        }
    }

    /** The end of a pipeline. An error or an early close fails the check. */
    abstract class Reader<T> extends SimpleChannelInboundHandler<T> {
        Reader(Class<T> type) {
            super(type);
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            fail(cause);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            // A codec may close the channel before it reports why.
            context.executor().execute(() -> fail("the server closed the connection without a response"));
        }
    }
}
