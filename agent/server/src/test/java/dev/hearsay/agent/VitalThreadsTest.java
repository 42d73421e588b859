package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.config.ConfigSource;
import dev.hearsay.agent.http.server.HttpListener;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class VitalThreadsTest {
    @Test
    @SuppressWarnings("try") // The handler is only held.
    void agentEndsWithOneWhenAListenersLoopDiesButNotWhenItIsClosed() throws Exception {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        PrintStream err = new PrintStream(said, true, UTF_8);
        Lifecycle lifecycle =
                new Lifecycle(new CurrentSettings(new ConfigSource(List.of(), Map.of()).read()), err, err);
        try (AutoCloseable handler = VitalThreads.install(lifecycle, err);
                ServerSocketChannel socket =
                        HttpListener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1)) {
            HttpListener closed = new HttpListener(socket, "closed");
            Thread thread = closed.loop().submit(Thread::currentThread).get();
            closed.close();
            thread.join();
            assertFalse(lifecycle.ending());

            new HttpListener(socket, "dying")
                    .loop()
                    .shutdownGracefully(0, 0, TimeUnit.SECONDS)
                    .await();
            assertEquals(1, lifecycle.end(new FakeCluster(), Duration.ZERO));
            assertTrue(said.toString(UTF_8).contains("has lost its thread 'dying'"));
        }
    }
}
