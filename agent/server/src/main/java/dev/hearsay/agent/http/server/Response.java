package dev.hearsay.agent.http.server;

import dev.hearsay.agent.BulkOutput;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** The answer to one request. Nothing is sent before the first flush or full buffer, so until then a refusal can replace it. */
public final class Response extends BulkOutput {
    /** A guess: most answers fit, and a slow client still shows progress. */
    private static final int BUFFER_BYTES = 32 << 10;
    /** A longer write leaves in slices of this size. A guess: few hand-overs to the event loop, each within the idle limit. */
    private static final int SLICE_BYTES = 256 << 10;

    private final ThreadedRequest request;
    private final HttpVersion version;
    private final HttpResponse head = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private boolean keepAlive;
    private boolean committed;
    private boolean closed;

    Response(ThreadedRequest request) {
        this.request = request;
        this.version = request.head.protocolVersion();
        this.keepAlive = HttpUtil.isKeepAlive(request.head);
    }

    public Response header(String name, Object value) {
        head.headers().set(name, value);
        return this;
    }

    Response status(int code) {
        head.setStatus(HttpResponseStatus.valueOf(code));
        return this;
    }

    int status() {
        return head.status().code();
    }

    /** Begins an answer that a browser must not store, run or frame. */
    Response begin(int status, String type) {
        buffer.reset();
        return status(status)
                .header("Content-Type", type)
                .header("Cache-Control", "no-store")
                .header("X-Content-Type-Options", "nosniff")
                .header("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'");
    }

    /** Sends a whole answer, and returns when the kernel has it. */
    public void send(int status, String type, byte[] content) throws IOException {
        begin(status, type).header("Content-Length", content.length).write(content);
        close();
    }

    /** Throws if the client has closed the connection. A write notices that late: the first one still succeeds. */
    public void checkClient() throws IOException {
        if (request.connection.isInputClosed()) {
            throw new IOException("the client has closed the connection");
        }
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        if (buffer.size() > 0 && buffer.size() + length > BUFFER_BYTES) {
            flush();
        }
        if (length <= BUFFER_BYTES) {
            buffer.write(bytes, offset, length);
            return;
        }
        // No copy is needed, because each slice has left before the caller gets its array back.
        for (int done = 0; done < length; done += SLICE_BYTES) {
            int count = Math.min(length - done, SLICE_BYTES);
            transmit(new DefaultHttpContent(Unpooled.wrappedBuffer(bytes, offset + done, count)));
        }
    }

    @Override
    public void flush() throws IOException {
        transmit(new DefaultHttpContent(drain()));
    }

    @Override
    public void close() throws IOException {
        if (!closed) {
            closed = true;
            transmit(new DefaultLastHttpContent(drain()));
        }
    }

    /** Ends the answer. It states its length if it has fitted into the buffer. */
    void finish() throws IOException {
        if (!committed) {
            header("Content-Length", buffer.size());
        }
        close();
    }

    boolean isCommitted() {
        return committed;
    }

    /** Makes this answer the connection's last. */
    void endConnection() {
        keepAlive = false;
    }

    /** Returns whether the answer is complete and another request may follow. */
    boolean keepsConnection() {
        return closed && keepAlive;
    }

    private ByteBuf drain() {
        ByteBuf content = Unpooled.wrappedBuffer(buffer.toByteArray());
        buffer.reset();
        return content;
    }

    private void transmit(HttpContent content) throws IOException {
        if (committed) {
            request.send(content);
            return;
        }
        committed = true;
        if (!HttpUtil.isContentLengthSet(head) && status() != 304) {
            // HTTP/1.0 has no chunks: the end of the connection is the end of the body.
            HttpUtil.setTransferEncodingChunked(head, version.isKeepAliveDefault());
            keepAlive &= version.isKeepAliveDefault();
        }
        // An unread body ends the connection. The client must know, or its next request is lost.
        keepAlive &= request.discard();
        if (keepAlive != version.isKeepAliveDefault()) {
            header("Connection", keepAlive ? "keep-alive" : "close");
        }
        // HTTP wants two digits for the day. A formatter with a pattern would load the JDK's locale data.
        String now = DateTimeFormatter.RFC_1123_DATE_TIME.format(OffsetDateTime.now(ZoneOffset.UTC));
        header("Date", now.charAt(6) == ' ' ? now.replace(", ", ", 0") : now);
        request.send(head, content);
    }
}
