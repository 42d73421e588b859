package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.hearsay.api.Cluster;
import io.netty.util.Version;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The build runs the tests that touch sockets on two lines of Netty: each run says which it means. */
class NettyVersionTest {
    @Test
    void all_of_netty_is_of_the_version_that_this_run_is_for() {
        String expected = System.getProperty("netty.expected");
        Map<String, String> found = new TreeMap<>();
        Version.identify().forEach((artifact, version) -> found.put(artifact, version.artifactVersion()));

        assertTrue(found.containsKey("netty-transport"), found::toString);
        assertEquals(Set.of(expected), Set.copyOf(found.values()), found::toString);
    }

    @Test
    void netty_has_nothing_to_complain_about() throws Exception {
        Logger netty = (Logger) LoggerFactory.getLogger("io.netty");
        ListAppender<ILoggingEvent> heard = new ListAppender<>();
        heard.start();
        netty.addAppender(heard);
        try (Nodes nodes = new Nodes()) {
            List<Cluster> pair = nodes.cluster("netty-", 2);
            pair.get(0).leave().get();
        } finally {
            netty.detachAppender(heard);
        }

        assertEquals(
                List.of(),
                heard.list.stream()
                        .filter(event -> event.getLevel().isGreaterOrEqual(Level.WARN))
                        .map(ILoggingEvent::getFormattedMessage)
                        .toList());
    }
}
