package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import org.junit.jupiter.api.RepeatedTest;

class ClosedMemberTest {
    /** Repeated, because {@code closed()} completes a moment after {@code close()} has returned. */
    @RepeatedTest(5)
    void subscribeAndBuildThrowOnceCloseHasReturned() {
        Cluster member = Hearsay.builder().name("a").bind("127.0.0.1", 0).start();
        var topic = member.topic("prices");
        var partitions = member.partitions();
        member.close();

        assertThrows(IllegalStateException.class, () -> topic.subscribe(message -> {}));
        assertThrows(IllegalStateException.class, partitions::build);
    }
}
