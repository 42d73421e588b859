package dev.hearsay.net.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslCompletionEvent;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.Promise;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * Secures one connection, and passes input on only while the peer is admitted. It judges the peer after the handshake,
 * because a resumed session skips the trust manager, and again at each {@link #recheck}. On the channel's loop.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A close is heard through channelInactive.
public final class TlsGate extends ChannelDuplexHandler {
    private final Credentials credentials;
    private final OwnCertificate presented;
    private final Channel channel;
    private final SslHandler tls;
    private final Executor handshakes;
    private final Promise<Void> admission;
    private final Consumer<SSLException> onRefusal;
    private List<X509Certificate> chain = List.of();
    private @Nullable SSLContext checkedWith;
    private @Nullable Throwable failure;
    private boolean ended;

    /**
     * Prepares the handshake. The caller limits its time.
     *
     * @param engines makes the engine from the current context
     * @param handshakes runs the cryptography of the handshake
     * @param onRefusal hears why either side has refused the other
     */
    public TlsGate(
            Channel channel,
            Credentials credentials,
            Function<SSLContext, SSLEngine> engines,
            Executor handshakes,
            Consumer<SSLException> onRefusal) {
        this.channel = channel;
        this.credentials = credentials;
        this.presented = credentials.own();
        this.tls = new SslHandler(engines.apply(credentials.context()), handshakes);
        this.admission = channel.eventLoop().newPromise();
        this.onRefusal = onRefusal;
        this.handshakes = handshakes;
        tls.setHandshakeTimeoutMillis(0);
        // Alertmanager loses whatever follows a frame in the same record.
        tls.setWrapDataSize(0);
    }

    /** Returns the gate of a channel; null if it has no TLS. */
    public static @Nullable TlsGate of(Channel channel) {
        return channel.pipeline().get(TlsGate.class);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        if (!tls.engine().getUseClientMode()) {
            begin(context);
            return;
        }
        // Netty would make the keys of a client's hello on the loop.
        handshakes.execute(() -> {
            try {
                tls.engine().beginHandshake();
                context.executor().execute(() -> begin(context));
            } catch (SSLException e) {
                context.executor().execute(() -> exceptionCaught(context, e));
            }
        });
    }

    private void begin(ChannelHandlerContext context) {
        if (!channel.isActive()) {
            return;
        }
        context.pipeline().addBefore(context.name(), null, tls);
        tls.handshakeFuture().addListener(handshake -> {
            if (!handshake.isSuccess()) {
                // Netty sends the alert that tells the peer why, and then closes.
                fail(context, handshake.cause());
            } else {
                try {
                    verify();
                    admission.trySuccess(null);
                } catch (SSLException e) {
                    exceptionCaught(context, e);
                }
            }
        });
        // Sends a client's hello.
        context.flush();
    }

    /** Completes when the peer is admitted. It fails with an {@link SSLException} if either side refuses the other. */
    public Future<Void> admission() {
        return admission;
    }

    /**
     * Closes the connection if the peer's certificate has expired, has lost its CA, or is shut out, and returns why. That
     * is no refusal yet, because the peer may have a new certificate for its next handshake.
     */
    public Optional<String> recheck() {
        try {
            if (isAdmitted() && channel.isActive()) {
                verify();
            }
            return Optional.empty();
        } catch (SSLException e) {
            channel.close();
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Returns whether the peer may act as that member. */
    public boolean mayBe(String member) {
        return isAdmitted() && credentials.names(chain.get(0), member);
    }

    /** Returns whether a channel has TLS, and this side's certificate has been renewed since the handshake. */
    public static boolean isOutdated(Channel channel) {
        TlsGate gate = of(channel);
        return gate != null
                && !gate.presented.chain().equals(gate.credentials.own().chain());
    }

    private boolean isAdmitted() {
        return admission.isSuccess() && !ended;
    }

    private void verify() throws SSLException {
        SSLEngine engine = tls.engine();
        SSLContext latest = credentials.context();
        try {
            if (!latest.equals(checkedWith) && (engine.getUseClientMode() || engine.getNeedClientAuth())) {
                List<X509Certificate> all = Stream.of(engine.getSession().getPeerCertificates())
                        .map(X509Certificate.class::cast)
                        .toList();
                chain = credentials.check(all, !engine.getUseClientMode());
                checkedWith = latest;
            }
            Trust.checkDates(chain);
        } catch (CertificateException e) {
            throw new SSLException(e.getMessage(), e);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
        if (isAdmitted()) {
            context.fireChannelRead(bytes);
        } else {
            ReferenceCountUtil.release(bytes);
            channel.close();
        }
    }

    /** The handlers behind this one hear the cause of a failed handshake first. */
    @Override
    public void channelInactive(ChannelHandlerContext context) {
        admission.tryFailure(failure == null ? new ClosedChannelException() : failure);
        context.fireChannelInactive();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (!(event instanceof SslCompletionEvent)) {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(context, cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause);
        context.executor().execute(channel::close);
    }

    private void fail(ChannelHandlerContext context, Throwable cause) {
        if (ended) {
            return;
        }
        ended = true;
        // Netty's message quotes the input, which may hold a token.
        Throwable told =
                cause instanceof NotSslRecordException ? new NotSslRecordException("it does not speak TLS") : cause;
        if (told instanceof SSLException refusal && channel.isActive()) {
            onRefusal.accept(refusal);
        }
        if (admission.isDone()) {
            context.fireExceptionCaught(told);
        } else {
            // Told with the close. A listener would close the channel before the alert has left.
            failure = told;
        }
    }

    /** Closes at once. Netty would first wait for seconds if the peer does not read. */
    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
        boolean sendsNotice = isAdmitted() && channel.isActive();
        ended = true;
        ChannelHandlerContext below = context.pipeline().context(tls);
        if (sendsNotice) {
            tls.closeOutbound();
        }
        (below == null ? context : below).close(promise);
    }
}
