package dev.hearsay.gossipsub.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.hearsay.core.Bytes;
import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.gossipsub.router.Rpc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RpcCodecTest {
    private final List<DropReason> dropped = new ArrayList<>();

    @Test
    void everyPartHasTheFieldNumbersOfTheSpecification() throws IOException {
        List<MessageId> ids = List.of(MessageId.of(new byte[] {-1}));
        PeerId peer = PeerId.fromBytes(Bytes.of(new byte[] {0, 1, 9}));
        Rpc rpc = new Rpc(
                List.of(new Rpc.Subscription("t", true)),
                List.of(new Rpc.Message(
                        "t", Bytes.of("d"), Bytes.of("f"), Bytes.of("n"), Bytes.of("s"), Bytes.of("k"))),
                List.of(new Rpc.IHave("t", ids)),
                ids,
                List.of("t"),
                List.of(new Rpc.Prune("t", List.of(new Rpc.PeerInfo(peer, Bytes.of("r"))), 60)),
                ids);
        String hex = "0a05 0801 120174"
                + "1212 0a0166 120164 1a016e 220174 2a0173 32016b"
                + "1a28 0a06 0a0174 1201ff  1203 0a01ff  1a03 0a0174"
                + "220f 0a0174 1208 0a03000109 120172 183c  2a03 0a01ff";
        Buffer out = new Buffer();
        RpcCodec.write(rpc, out);

        assertEquals(hex.replace(" ", ""), HexFormat.of().formatHex(out.readFrame(100)));
        assertEquals(rpc, decode(hex));
    }

    @Test
    void anAbsentFieldStaysApartFromAnEmptyOne() throws IOException {
        Rpc.Message message = new Rpc.Message("ü", Bytes.EMPTY, null, Bytes.EMPTY, null, null);
        Buffer out = new Buffer();
        RpcCodec.write(message, out);
        byte[] frame = out.readFrame(100);

        assertEquals(frame.length, RpcCodec.size(message));
        assertEquals(Rpc.of(message), decode(HexFormat.of().formatHex(frame)));
    }

    @Test
    void unknownFieldsAreSkippedButASignedMessageWithOneIsLeftOut() throws IOException {
        Rpc rpc = decode("5001  1a07 3200 1a030a0174  1205 220174 3801  1207 220174 2a00 3801");

        assertEquals(List.of("t"), rpc.graft());
        assertEquals(List.of(new Rpc.Message("t", null, null, null, null, null)), rpc.messages());
        assertEquals(List.of(DropReason.MALFORMED), dropped);
    }

    @Test
    void aMessageAboveTheLimitIsLeftOut() throws IOException {
        Rpc rpc = decode("1262 125e" + "00".repeat(94) + "2200  1263 125f" + "00".repeat(95) + "2200");
        assertEquals(List.of(100), rpc.messages().stream().map(RpcCodec::size).toList());
        assertEquals(List.of(DropReason.OVERSIZED), dropped);
    }

    @Test
    void elementsAreCounted() throws IOException {
        String most = "0a00".repeat(Bounds.MAX_RPC_ELEMENTS);
        assertEquals(Bounds.MAX_RPC_ELEMENTS, decode(most).subscriptions().size());
        assertThrows(WireException.class, () -> decode(most + "1200"));
    }

    /** Cut short, longer than its parent, a negative length, the wrong type, a group, and field 0. */
    @ParameterizedTest
    @ValueSource(strings = {"0a05 0801", "1a02 1a05 0a0174", "12ffffffff0f", "1001", "7b7c", "00"})
    void malformedInputIsRefused(String hex) {
        assertThrows(IOException.class, () -> decode(hex));
    }

    private Rpc decode(String hex) throws IOException {
        ProtoReader in = new ProtoReader(HexFormat.of().parseHex(hex.replace(" ", "")));
        return new RpcDecoder(in, 100, (reason, cause) -> dropped.add(reason)).read();
    }
}
