package dev.hearsay.agent.access;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.agent.PlainText;
import dev.hearsay.net.tls.Credentials;
import dev.hearsay.net.tls.TlsGate;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.ConditionList;
import dev.hearsay.node.runtime.LogLimit;
import io.netty.channel.Channel;
import io.netty.util.concurrent.ImmediateExecutor;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The named tokens and the certificate of an agent's HTTP interfaces. It reads their files every 5 s. Thread-safe. */
@SuppressWarnings("FutureReturnValueIgnored") // Nobody waits for a close or a poll.
public final class HttpSecurity {
    /** Neither named tokens nor HTTPS. */
    public static final HttpSecurity NONE = new HttpSecurity(null, null, false);

    private static final long HANDSHAKE_SECONDS = 10;
    private static final Logger LOG = LoggerFactory.getLogger(HttpSecurity.class);

    private final @Nullable Path accessFile;
    private final @Nullable Credentials credentials;
    private final boolean verifiesClients;
    private final LogLimit refusals = new LogLimit();
    private volatile AccessFile tokens;

    /** Reads the access file, if there is one. Without credentials, HTTP is plain. */
    public HttpSecurity(@Nullable Path accessFile, @Nullable Credentials credentials, boolean verifiesClients) {
        this.accessFile = accessFile;
        this.credentials = credentials;
        this.verifiesClients = verifiesClients;
        this.tokens = accessFile == null ? AccessFile.EMPTY : AccessFile.read(accessFile);
    }

    /** Follows the files until the result is closed. */
    public AutoCloseable watch(ConditionList conditions) {
        if (accessFile == null && credentials == null) {
            return () -> {};
        }
        ScheduledExecutorService thread =
                Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("http-security"));
        thread.scheduleWithFixedDelay(() -> reload(conditions), 0, Credentials.RELOAD_SECONDS, TimeUnit.SECONDS);
        return thread::shutdown;
    }

    private void reload(ConditionList conditions) {
        if (accessFile != null) {
            AccessFile old = tokens;
            AccessFile read = AccessFile.read(accessFile);
            tokens = read;
            if (!read.namesNotIn(old).isEmpty() || !old.namesNotIn(read).isEmpty()) {
                LOG.info("Reloaded {}: granted {}, revoked {}", accessFile, read.namesNotIn(old), old.namesNotIn(read));
                read.warnings().forEach(LOG::warn);
            }
            if (read.mistakes().isEmpty()) {
                conditions.clear(ConditionKind.TOKENS_UNUSABLE);
            } else {
                conditions.raise(
                        ConditionKind.TOKENS_UNUSABLE,
                        String.join("; ", read.mistakes()),
                        "correct the file. Those tokens are refused until then");
            }
        }
        if (credentials != null) {
            credentials.reload(conditions, ConditionKind.HTTPS_FILES_UNUSABLE, ConditionKind.HTTPS_EXPIRING);
        }
    }

    /** Returns whether there is an access file. Even an empty one makes a token necessary. */
    public boolean hasAccessFile() {
        return accessFile != null;
    }

    /** Returns the named token with this value, or null. */
    public @Nullable Token find(String value) {
        return tokens.find(value);
    }

    /** Returns whether HTTPS is on, with a certificate for that host. */
    public boolean hasCertificateFor(String host) {
        return credentials != null && credentials.covers(host);
    }

    /** Returns the metrics. */
    public Map<String, Long> figures() {
        return credentials == null
                ? Map.of()
                : Map.of(
                        "hearsay.https_expiry_timestamp_seconds",
                        credentials.expiry().getEpochSecond());
    }

    /** Puts TLS in front of an accepted connection, if HTTPS is on. Handshakes run one at a time, on the listener's loop. */
    public void secure(Channel channel) {
        if (credentials == null) {
            return;
        }
        TlsGate gate = new TlsGate(
                channel, credentials, this::engine, ImmediateExecutor.INSTANCE, cause -> onRefusal(channel, cause));
        channel.pipeline().addFirst(gate);
        Future<?> checks = channel.eventLoop()
                .scheduleWithFixedDelay(
                        () -> {
                            if (gate.admission().isSuccess()) {
                                gate.recheck().ifPresent(cause -> onRefusal(channel, new SSLException(cause)));
                            } else {
                                channel.close();
                            }
                        },
                        HANDSHAKE_SECONDS,
                        Credentials.RELOAD_SECONDS,
                        TimeUnit.SECONDS);
        channel.closeFuture().addListener(closed -> checks.cancel(false));
    }

    private SSLEngine engine(SSLContext context) {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(verifiesClients);
        engine.setEnabledProtocols(new String[] {"TLSv1.3", "TLSv1.2"});
        // Only suites with forward secrecy and authenticated encryption.
        engine.setEnabledCipherSuites(Stream.of(engine.getEnabledCipherSuites())
                .filter(suite -> suite.matches("TLS_(ECDHE_.*)?(AES_..._GCM|CHACHA20)_.*"))
                .toArray(String[]::new));
        return engine;
    }

    private synchronized void onRefusal(Channel channel, SSLException cause) {
        if (refusals.pass(System.nanoTime())) {
            LOG.warn(
                    "HTTPS with {} failed: {}{}",
                    channel.remoteAddress(),
                    PlainText.line(String.valueOf(cause.getMessage())),
                    refusals.takeHeldBack());
        }
    }
}
