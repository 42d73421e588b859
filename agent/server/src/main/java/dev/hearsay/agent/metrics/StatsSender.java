package dev.hearsay.agent.metrics;

import dev.hearsay.agent.DaemonThreads;
import dev.hearsay.api.Cluster;
import dev.hearsay.net.host.HostName;
import dev.hearsay.node.text.HostPort;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends a node's metrics to a statsd by UDP, to a statsite by TCP, or to both, every {@value #SECONDS} seconds from a
 * thread of its own. Metrics that cannot be sent are lost. The log says when such a failure begins and ends.
 */
public final class StatsSender implements AutoCloseable {
    /** The interval between two sends. */
    static final int SECONDS = 10;
    /** Longest datagram: what fits into an Ethernet frame. */
    static final int PACKET_BYTES = 1400;

    private static final Logger LOG = LoggerFactory.getLogger(StatsSender.class);

    private final @Nullable HostPort statsd;
    private final @Nullable HostPort statsite;
    private final Supplier<Map<String, ?>> figures;
    private final StatsLines lines = new StatsLines(hostName());
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("stats-sender"));
    private final StatsStream stream = new StatsStream();
    private boolean failing;

    private StatsSender(Supplier<Map<String, ?>> figures, @Nullable HostPort statsd, @Nullable HostPort statsite) {
        this.figures = figures;
        this.statsd = statsd;
        this.statsite = statsite;
    }

    /**
     * Begins to send; null if there is nobody to send to.
     *
     * @param figures what the node counted, by name
     */
    public static @Nullable StatsSender start(
            Cluster cluster, Supplier<Map<String, ?>> figures, @Nullable HostPort statsd, @Nullable HostPort statsite) {
        if (statsd == null && statsite == null) {
            return null;
        }
        StatsSender sender = new StatsSender(figures, statsd, statsite);
        cluster.listen(sender.lines::count);
        var _ = sender.timer.scheduleAtFixedRate(sender::send, SECONDS, SECONDS, TimeUnit.SECONDS);
        return sender;
    }

    @Override
    public void close() {
        timer.execute(stream::close);
        timer.shutdown();
    }

    private void send() {
        try {
            List<String> next = lines.next(figures.get());
            if (statsd != null) {
                sendPackets(next, statsd.resolved());
            }
            if (statsite != null) {
                stream.send(next, statsite.resolved());
            }
            if (failing) {
                failing = false;
                LOG.info("Metrics are being sent again");
            }
        } catch (IOException | IllegalArgumentException e) {
            if (!failing) {
                failing = true;
                LOG.warn("Metrics cannot be sent: {}", e.getMessage());
            }
        }
    }

    /** Sends as many whole lines in each packet as fit. */
    static void sendPackets(List<String> lines, InetSocketAddress to) throws IOException {
        try (DatagramSocket socket = new DatagramSocket()) {
            StringBuilder packet = new StringBuilder();
            for (String line : lines) {
                if (packet.length() + line.length() > PACKET_BYTES) {
                    flush(socket, packet, to);
                }
                packet.append(line);
            }
            flush(socket, packet, to);
        }
    }

    private static void flush(DatagramSocket socket, StringBuilder packet, InetSocketAddress to) throws IOException {
        byte[] bytes = packet.toString().getBytes(StandardCharsets.UTF_8);
        if (bytes.length > 0) {
            socket.send(new DatagramPacket(bytes, bytes.length, to));
        }
        packet.setLength(0);
    }

    private static String hostName() {
        try {
            return HostName.get();
        } catch (UnknownHostException e) {
            return "unknown";
        }
    }
}
