package dev.hearsay.net.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hearsay.api.service.CheckTarget;
import dev.hearsay.api.service.HealthStatus;
import dev.hearsay.node.service.CheckRunner.Result;
import dev.hearsay.node.text.HostPort;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.ProtocolException;
import java.net.URI;
import java.net.URL;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One HTTP/1.1 request. The status code decides, even if the body then breaks off, as in Consul. */
final class HttpAttempt extends Attempt {
    private static final int TOO_MANY_REQUESTS = 429;

    private final CheckTarget.Http target;
    private final HttpResponseParser response;
    private final int redirects;
    private CheckTarget.@Nullable Http next;

    /** {@code redirects} is how many have led to this target. */
    HttpAttempt(CheckTarget.Http target, int redirects, CompletableFuture<Result> result) {
        super(endpointOf(target), result);
        this.redirects = redirects;
        this.target = target;
        this.response = new HttpResponseParser(target.method().equals("HEAD"));
    }

    /** Leaves out the query, which may hold a token. */
    @Override
    String title() {
        return "HTTP " + target.method() + " " + target.uri().getScheme() + "://" + host()
                + target.uri().getRawPath();
    }

    private String host() {
        String authority = target.uri().getRawAuthority();
        return authority.substring(authority.lastIndexOf('@') + 1);
    }

    @Override
    void ask(Channel channel) throws GeneralSecurityException {
        if (target.uri().getScheme().equalsIgnoreCase("https")) {
            channel.pipeline()
                    .addLast(Tls.handler(endpoint(), target.tlsServerName(), target.tlsSkipVerify(), "http/1.1"));
        }
        channel.pipeline().addLast(new Reader<>(ByteBuf.class) {
            @Override
            protected void channelRead0(ChannelHandlerContext context, ByteBuf bytes) throws IOException {
                if (response.read(bytes)) {
                    judge("");
                }
            }
        });
        channel.writeAndFlush(Unpooled.copiedBuffer(request(), UTF_8))
                .addListener(ChannelFutureListener.FIRE_EXCEPTION_ON_FAILURE);
    }

    /** {@link CheckTarget.Http} has refused line breaks everywhere but in the body. */
    private String request() {
        URI uri = URI.create(target.uri().toASCIIString());
        String path = uri.getRawPath().isEmpty() ? "/" : uri.getRawPath();
        String query = uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery();
        StringBuilder head = new StringBuilder(target.method() + " " + path + query + " HTTP/1.1\r\n");
        headers().forEach((name, values) -> values.forEach(value -> head.append(name + ": " + value + "\r\n")));
        return head + "\r\n" + target.body();
    }

    private Map<String, List<String>> headers() {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        target.requestHeaders()
                .forEach((name, values) ->
                        headers.computeIfAbsent(name, any -> new ArrayList<>()).addAll(values));
        headers.putIfAbsent("Host", List.of(host()));
        headers.putIfAbsent("User-Agent", List.of(USER_AGENT));
        headers.putIfAbsent("Accept", List.of("text/plain, text/*, */*"));
        headers.putIfAbsent("Connection", List.of("close"));
        String authority = target.uri().getAuthority();
        if (authority.contains("@")) {
            String user = authority.substring(0, authority.lastIndexOf('@'));
            byte[] credentials = (user.contains(":") ? user : user + ":").getBytes(UTF_8);
            headers.putIfAbsent(
                    "Authorization", List.of("Basic " + Base64.getEncoder().encodeToString(credentials)));
        }
        // The body alone decides how it is framed.
        headers.remove("Transfer-Encoding");
        headers.remove("Content-Length");
        if (!target.body().isEmpty() || Set.of("POST", "PUT", "PATCH").contains(target.method())) {
            headers.put("Content-Length", List.of(String.valueOf(target.body().getBytes(UTF_8).length)));
        }
        return headers;
    }

    @Override
    void fail(String why) {
        if (response.hasHead()) {
            judge(response.endsAtClose() ? "" : " (the body is incomplete)");
        } else {
            super.fail(why);
        }
    }

    private void judge(String note) {
        int code = response.code();
        HealthStatus failure = code == TOO_MANY_REQUESTS ? HealthStatus.WARNING : HealthStatus.CRITICAL;
        String redirect = Redirect.CODES.contains(code) ? redirect() : "";
        finish(
                code / 100 == 2 ? HealthStatus.PASSING : failure,
                response.status() + redirect + note + " Output: " + response.body());
    }

    /** Sets the next request, or returns why there is none. */
    private String redirect() {
        if (redirects == Redirect.MAX_REDIRECTS) {
            return " (stopped after " + redirects + " redirects)";
        }
        try {
            next = Redirect.follow(target, response.code(), response.location());
            return "";
        } catch (ProtocolException e) {
            return " (" + e.getMessage() + ")";
        }
    }

    @Override
    @Nullable CheckTarget next() {
        return next;
    }

    /** Throws {@link IllegalArgumentException} if the URL lacks a host or has a wrong port. */
    static HostPort endpointOf(CheckTarget.Http target) {
        String rule = "check URL needs a host and a port from 1 to 65535, as in http://localhost:8080/health";
        try {
            // URI does not parse a host with an underscore, which is common among containers.
            URL url = target.uri().toURL();
            HostPort endpoint = new HostPort(
                    url.getHost().replaceAll("[\\[\\]]", ""), url.getPort() < 0 ? url.getDefaultPort() : url.getPort());
            if (endpoint.host().isEmpty() || endpoint.port() < 1 || endpoint.port() > 0xFFFF) {
                throw new IllegalArgumentException(rule + ": it has '" + endpoint + "'");
            }
            return endpoint;
        } catch (MalformedURLException e) {
            throw new IllegalArgumentException(rule + ": " + e.getMessage(), e);
        }
    }
}
