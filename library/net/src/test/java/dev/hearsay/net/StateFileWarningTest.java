package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.ShutdownReport;
import dev.hearsay.api.State;
import dev.hearsay.node.shutdown.NodeShutdown;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Members that stop together report a loss and say that their state files can undo it, unless they are the whole cluster. */
class StateFileWarningTest {
    @TempDir
    Path folder;

    private final Nodes nodes = new Nodes();
    private final Logger logger = (Logger) LoggerFactory.getLogger(NodeShutdown.class);
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

    @BeforeEach
    void listen() {
        lines.start();
        logger.addAppender(lines);
    }

    @AfterEach
    void close() {
        nodes.close();
        logger.detachAppender(lines);
    }

    @ParameterizedTest(name = "{0} stop, cut off: {1}")
    @CsvSource({"1, true", "2, true", "2, false"})
    void eachCutOffMemberReportsALoss(int size, boolean cutOff) throws Exception {
        Cluster far = nodes.start("far");
        List<Cluster> near = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            near.add(nodes.start(Nodes.builder("near-" + i).stateStore(folder.resolve("state-" + i))));
            Nodes.join(near.get(i), far);
        }
        Nodes.awaitAlive(near, size + 1);
        InetSocketAddress address = far.self().address();
        if (!cutOff) {
            far.leave().get(20, TimeUnit.SECONDS);
        }
        Crash.now(far);
        far.closed().get(20, TimeUnit.SECONDS);

        int withoutSuccessor = 0;
        // A port that refused connections would show that the process has ended.
        try (ServerSocket silent = new ServerSocket()) {
            silent.bind(address, 1000);
            for (Cluster node : near) {
                State state = size == 1 ? node.state() : node.state().confirmedBy(1);
                state.map("m", Codec.TEXT).put(node.self().name(), "v").get(20, TimeUnit.SECONDS);
                node.gracefulLeave().timeout(Duration.ofSeconds(4));
            }
            List<CompletableFuture<ShutdownReport>> stops =
                    near.stream().map(Cluster::shutdown).toList();
            for (CompletableFuture<ShutdownReport> stop : stops) {
                ShutdownReport report = stop.get(20, TimeUnit.SECONDS);
                assertEquals(cutOff && report.entriesNotHandedOver() > 0, report.lostData());
                // The first may still hand its state to the second.
                withoutSuccessor += report.entriesNotHandedOver() > 0 ? 1 : 0;
            }
        }
        assertTrue(!cutOff || withoutSuccessor > 0);
        List<String> said =
                lines.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
        assertEquals(
                cutOff ? withoutSuccessor : 0,
                said.stream().filter(line -> line.contains("its state file")).count(),
                said::toString);
    }
}
