package dev.hearsay.node.arrival;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.message.NoHandlerException;
import dev.hearsay.api.message.UnsupportedMemberException;
import dev.hearsay.node.arrival.Status.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EarlierReleasesTest {
    @ParameterizedTest
    @CsvSource({"0, false, READY", "0, true, WAITING", "1, false, JOINING", "1, true, JOINING"})
    void theTwoOldRequestsGiveAStatus(byte joining, boolean waits, Kind expected) {
        var status = EarlierReleases.ask(type -> {
            if (type.name().equals("hearsay.partitions.joining")) {
                return completedFuture(new byte[] {joining, 0, 0, 0, 3});
            }
            return waits && type.name().equals("hearsay.joining")
                    ? completedFuture(new byte[0])
                    : failedFuture(new NoHandlerException("old", type.name()));
        });
        assertEquals(new Status(expected, 3), status.join());
    }

    @Test
    void aMemberWithoutRequestsIsReady() {
        var status = EarlierReleases.ask(type -> failedFuture(new UnsupportedMemberException("serf", "no links")));
        assertEquals(Kind.READY, status.join().kind());
    }
}
