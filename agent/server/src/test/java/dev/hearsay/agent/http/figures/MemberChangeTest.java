package dev.hearsay.agent.http.figures;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.Versions;
import dev.hearsay.wire.Tags;
import dev.hearsay.wire.Trailer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberChangeTest {
    @ParameterizedTest
    @CsvSource({
        "plain, plain, ''",
        "unready, plain, serving",
        "plain, unready, not_serving",
        "plain, tagged, tags",
        "plain, moved, address",
        "leaving, restarting, restarting",
        "leaving, plain, staying serving",
        "restarting, second unready, restarted",
        "plain, second tagged, restarted tags"
    })
    void namesWhatDiffersAndNothingElse(String before, String after, String changes) {
        assertEquals(changes, String.join(" ", MemberChange.between(member(before), member(after))));
    }

    private static ClusterMember member(String description) {
        List<String> is = List.of(description.split(" "));
        Map<String, String> tags = Map.of("role", is.contains("tagged") ? "db" : "web");
        Bytes meta = Trailer.announceProcess(Tags.encode(tags, Set.of()), is.contains("second") ? 2 : 1);
        return new ClusterMember(
                "n1",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), is.contains("moved") ? 7947 : 7946),
                tags,
                is.contains("unready") ? Trailer.withFlags(meta, Trailer.NOT_SERVING) : meta,
                is.contains("leaving") || is.contains("restarting") ? Status.LEAVING : Status.ALIVE,
                1,
                Versions.SERF,
                Set.of(),
                false,
                is.contains("restarting"));
    }
}
