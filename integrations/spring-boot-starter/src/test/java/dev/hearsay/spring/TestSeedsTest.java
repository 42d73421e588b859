package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.net.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The context of a Spring test inherits the seeds of production. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class TestSeedsTest {
    private static final String TIMED_OUT = "hearsay.join-timeout";

    private static ApplicationContextRunner testContext(int seedPort) {
        return Contexts.runner()
                .withInitializer(context -> new TestContexts.Marker().customizeContext(context, null))
                .withPropertyValues("hearsay.seeds=127.0.0.1:" + seedPort);
    }

    @Test
    void absentSeedIsAwaitedOnlyWithAnExplicitTimeout(CapturedOutput output) throws IOException {
        ApplicationContextRunner runner = testContext(Ports.free());
        runner.run(context -> {
            assertThat(context.getBean(Cluster.class).ready()).succeedsWithin(Duration.ofSeconds(30));
            assertThat(output).doesNotContain(TIMED_OUT);
        });
        runner.withPropertyValues("hearsay.join-timeout=200ms")
                .run(context -> assertThat(output).contains(TIMED_OUT));
    }

    @Test
    void unresponsiveSeedDoesNotHoldTheStart(CapturedOutput output) throws IOException {
        try (ServerSocket seed = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            testContext(seed.getLocalPort()).run(context -> {
                assertThat(context).hasNotFailed();
                assertThat(output).doesNotContain(TIMED_OUT);
            });
        }
    }

    @Test
    void runningSeedIsJoinedBeforeTheTestBegins() {
        Contexts.runner().run(first -> {
            Cluster seed = first.getBean(Cluster.class);
            seed.state().map("flags", Codec.TEXT).put("sale", "on").join();
            testContext(seed.self().address().getPort())
                    .run(second -> assertThat(second.getBean(Cluster.class)
                                    .state()
                                    .map("flags", Codec.TEXT)
                                    .get("sale"))
                            .isEqualTo("on"));
        });
    }
}
