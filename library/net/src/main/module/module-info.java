/**
 * Starts nodes over UDP and TCP. An application requires this module alone; it reads the interface {@code dev.hearsay.api} and the values of
 * {@code dev.hearsay.core} and {@code dev.hearsay.wire} through it.
 *
 * <p>Those three and {@code dev.hearsay.node} are automatic modules, which cannot name what they need, so this one names it.
 */
@SuppressWarnings({"requires-automatic", "requires-transitive-automatic"}) // Their names are in their manifests.
module dev.hearsay {
    requires transitive dev.hearsay.api;
    requires transitive dev.hearsay.core;
    requires transitive dev.hearsay.wire;
    requires dev.hearsay.node;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.codec.dns;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.resolver;
    requires io.netty.resolver.dns;
    requires io.netty.transport;
    requires java.management;
    requires org.pcollections;
    requires org.slf4j;
    requires org.yaml.snakeyaml;
    // For JdbcSeeds.
    requires transitive java.sql;
    // For gRPC checks, if the application requires it.
    requires static jdk.net;
    requires static io.netty.codec.http2;
    // For the probe address, if the application requires it.
    requires static jdk.httpserver;
    // The native transport, if the application has it.
    requires static io.netty.transport.classes.epoll;
    requires static io.netty.transport.unix.common;
    requires static transitive org.jspecify;

    exports dev.hearsay;
    exports dev.hearsay.net;
}
