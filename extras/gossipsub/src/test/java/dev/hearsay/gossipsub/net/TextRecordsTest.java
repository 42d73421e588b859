package dev.hearsay.gossipsub.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class TextRecordsTest {
    @Test
    @Timeout(60)
    void recordsComeFromTheNameServer() throws Exception {
        List<String> records = List.of("dnsaddr=/ip4/192.0.2.1/tcp/4001", "dnsaddr=/dnsaddr/b.example.org");
        try (DatagramSocket server = new DatagramSocket(0, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
            CompletableFuture<Void> answered = CompletableFuture.runAsync(() -> answer(server, records));

            assertEquals(
                    records, TextRecords.lookUp("dns://127.0.0.1:" + server.getLocalPort(), "_dnsaddr.example.org"));
            answered.join();
        }
    }

    private static void answer(DatagramSocket server, List<String> records) {
        try {
            DatagramPacket packet = new DatagramPacket(new byte[512], 512);
            server.receive(packet);
            ByteBuffer reply = ByteBuffer.wrap(packet.getData()).position(packet.getLength());
            reply.putShort(2, (short) 0x8180).putShort(6, (short) records.size());
            for (String text : records) {
                // The question's name, TXT, IN, and a minute to live.
                reply.put(HexFormat.of().parseHex("c00c001000010000003c"));
                reply.putShort((short) (text.length() + 1))
                        .put((byte) text.length())
                        .put(text.getBytes(UTF_8));
            }
            packet.setLength(reply.position());
            server.send(packet);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
