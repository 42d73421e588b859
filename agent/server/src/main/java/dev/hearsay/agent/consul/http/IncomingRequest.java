package dev.hearsay.agent.consul.http;

import static java.util.Objects.requireNonNull;

import dev.hearsay.agent.access.Token;
import dev.hearsay.agent.http.server.HttpConnection;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayOutputStream;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A request to Consul's interface, which is collected and answered on the event loop. Access is checked at the head, so a stranger's body takes no memory. The body
 * of a refused request is read and dropped: a client that is still sending would not see the refusal.
 */
final class IncomingRequest implements HttpConnection.Incoming {
    /** The longest body, as for Consul's values. A longer one gets 413. */
    static final int MAX_BODY_BYTES = 512 << 10;

    private final Connections server;
    private final HttpConnection connection;
    private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private @Nullable Request request;
    private @Nullable Refusal refusal;
    private Supplier<@Nullable Token> tokenLookUp = () -> null;
    /** Set when its turn begins. */
    private @Nullable CompletableFuture<Reply> answer;

    private boolean keepAlive;
    private boolean readsChunks;
    private boolean aborted;
    private boolean complete;

    IncomingRequest(Connections server, HttpConnection connection) {
        this.server = server;
        this.connection = connection;
    }

    @Override
    public void add(HttpObject part) {
        if (complete) {
            return;
        }
        if (connection.pending() > 1 + Connections.MAX_PIPELINED) {
            connection.close();
            return;
        }
        Throwable malformed = part.decoderResult().cause();
        if (malformed != null) {
            refusal = malformed instanceof TooLongFrameException
                    ? new Refusal(
                            431,
                            "Request line or headers too large, max size: " + Connections.MAX_HEAD_BYTES
                                    + " bytes each")
                    : new Refusal(400, "Malformed HTTP request. This address speaks HTTP/1.1 without TLS");
            abandon();
            return;
        }
        complete = part instanceof LastHttpContent;
        try {
            if (part instanceof HttpRequest head) {
                begin(head);
            } else if (part instanceof HttpContent content && refusal == null) {
                append(content.content());
            }
        } catch (Refusal refused) {
            refusal = refused;
            if (part instanceof HttpRequest head && HttpUtil.is100ContinueExpected(head)) {
                abandon();
            }
        }
    }

    @Override
    public boolean isFull() {
        return false;
    }

    @Override
    public boolean isReady() {
        return complete;
    }

    @Override
    public void start() {
        server.release(body.size());
        // Again, because a client may take minutes over its body.
        Token token = tokenLookUp.get();
        if (token != null) {
            connection.closeIfRevoked(token, tokenLookUp);
        } else if (refusal == null) {
            refusal = withoutToken();
        }
        answer = refusal != null
                ? CompletableFuture.failedFuture(refusal)
                : server.routes.answer(
                        requireNonNull(request).withToken(requireNonNull(token)).withBody(body.toByteArray()));
        var _ = answer.whenComplete((reply, failure) -> {
            Reply sent = aborted ? null : failure == null ? reply : Failures.reply(failure);
            if (request != null) {
                server.access
                        .audit()
                        .record(
                                token,
                                connection.client(),
                                request.method(),
                                request.path(),
                                sent == null ? 0 : sent.status());
            }
            if (sent != null) {
                send(sent);
            }
        });
        if (connection.isInputClosed()) {
            onInputClosed();
        }
    }

    /** A client that closes only its sending side still gets its answers, except one that would have to wait for a change. */
    @Override
    public void onInputClosed() {
        boolean blocking = request != null && request.method().equals("GET") && request.has("index");
        if (blocking && answer != null && !answer.isDone()) {
            connection.close();
        }
    }

    @Override
    public void abort() {
        aborted = true;
        if (answer == null) {
            server.release(body.size());
        } else {
            answer.cancel(false);
        }
    }

    private void send(Reply wanted) {
        Reply reply = server.unsent.add(wanted);
        write(server.routes.withContact(reply)).addListener(written -> server.unsent.remove(reply));
    }

    private ChannelFuture write(Reply reply) {
        if (reply.parts() == null) {
            return connection.answer(reply.toResponse(), keepAlive);
        }
        HttpResponse head = reply.toHead();
        HttpUtil.setTransferEncodingChunked(head, readsChunks);
        return connection.answer(head, reply.parts().iterator(), keepAlive);
    }

    private void begin(HttpRequest head) {
        readsChunks = head.protocolVersion().isKeepAliveDefault();
        keepAlive = readsChunks && HttpUtil.isKeepAlive(head);
        request = Request.of(head.method().name(), head.uri(), head.headers().get("Accept", ""));
        String denial = server.access.consulDenial(head.headers());
        if (denial != null) {
            throw new Refusal(403, "Permission denied: " + denial);
        }
        tokenLookUp = server.access.consulToken(head.headers(), request.first("token"));
        if (tokenLookUp.get() == null) {
            throw withoutToken();
        }
        checkLength(HttpUtil.getContentLength(head, 0L));
        if (HttpUtil.is100ContinueExpected(head) && connection.pending() == 1) {
            connection.sendContinue();
        }
    }

    private void append(ByteBuf content) {
        // A held read would keep its body for minutes, and none has a use for one.
        if (requireNonNull(request).method().equals("GET")) {
            return;
        }
        checkLength((long) body.size() + content.readableBytes());
        if (!server.reserve(content.readableBytes())) {
            throw new Refusal(429, "Too many request bodies are under way: try again");
        }
        body.writeBytes(ByteBufUtil.getBytes(content));
    }

    /** The rest of this request will not come, so the start of the next cannot be found. */
    private void abandon() {
        complete = true;
        keepAlive = false;
    }

    private Refusal withoutToken() {
        String advice = server.access.withPlace("send the agent's HTTP token in the header X-Consul-Token");
        return new Refusal(403, "Permission denied: " + advice);
    }

    private static void checkLength(long bytes) {
        if (bytes > MAX_BODY_BYTES) {
            throw new Refusal(413, "Request body too large, max size: " + MAX_BODY_BYTES + " bytes");
        }
    }
}
