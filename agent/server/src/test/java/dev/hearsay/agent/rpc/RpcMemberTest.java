package dev.hearsay.agent.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.agent.FakeCluster;
import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.ClusterMember.Status;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RpcMemberTest {
    @Test
    void eachCombinationOfOptionalFieldsIsReadAsWritten() throws IOException {
        List<RpcMember> members = new ArrayList<>();
        // Enough for several pieces of output.
        for (int bits = 0; bits < 1000; bits++) {
            members.add(new RpcMember(
                    "n" + bits,
                    InetAddress.getLoopbackAddress(),
                    7946,
                    Map.of("zone", "Zürich", "empty", ""),
                    "alive",
                    (bits & 1) != 0,
                    1,
                    2,
                    3,
                    4,
                    5,
                    6,
                    (bits & 2) != 0 ? List.of("a", "b") : List.of(),
                    (bits & 4) != 0,
                    (bits & 16) != 0,
                    (bits & 8) != 0 ? OptionalDouble.of(0.5) : OptionalDouble.empty()));
        }
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        var packed = members.stream()
                .<RpcEncoder.Packable>map(member -> member::write)
                .toList();
        RpcEncoder.write(written, Map.of("Members", packed), null);
        byte[] bytes = written.toByteArray();
        RpcMap read = new RpcDecoder(new ByteArrayInputStream(bytes), bytes.length).next();
        assertEquals(members, read.maps("Members").stream().map(RpcMember::read).toList());
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1, 10.0.0.1",
        "fe80:0:0:0:0:0:0:1, [fe80::1]",
        "2001:0:0:1:0:0:0:1, [2001:0:0:1::1]",
    })
    void anAddressIsWrittenAsGoWritesIt(String ip, String host) {
        ClusterMember member = FakeCluster.member("a", ip, Status.ALIVE, Map.of());
        assertEquals(
                host + ":" + member.address().getPort(), RpcMember.of(member).address());
    }
}
