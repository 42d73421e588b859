package dev.hearsay.gossipsub.node;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressFileTest {
    /** Users have files like this one, so it never changes. */
    private static final Path VERSION_1 = Path.of("src/test/resources/stored/address-book-1");

    private static final List<Multiaddr> STORED = List.of(
            Multiaddr.parse("/ip4/192.0.2.7/tcp/4001/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA"),
            Multiaddr.parse("/ip6/2001:db8::7/tcp/4001/p2p/12D3KooWD3eckifWpRn9wQpMG9R9hX3sD158z7EqHWmweQAJU5SA"),
            Multiaddr.parse("/ip4/198.51.100.2/tcp/9000/p2p/QmYyQSo1c1Ym7orWxLYvCrM2EmxFTANf8wXmmE7DWjhx5N"));

    @TempDir
    Path folder;

    @Test
    void version1IsReadAndWritten() throws IOException {
        assertEquals(STORED, new AddressFile(VERSION_1).load());
        Path file = folder.resolve("peers");
        new AddressFile(file).save(1, STORED);
        assertEquals(Files.readAllLines(VERSION_1), Files.readAllLines(file));
    }

    @Test
    void aSaveThatWasOvertakenIsSkipped() {
        AddressFile file = new AddressFile(folder.resolve("peers"));
        file.save(2, STORED);
        file.save(1, List.of());
        assertEquals(STORED, file.load());
    }

    @Test
    void aFileFromAnEditorReadsTheSame() throws IOException {
        String text = "\uFEFF# mine\r\n\r\n " + String.join(" \r\n", Files.readAllLines(VERSION_1));
        for (var charset : List.of(UTF_8, UTF_16LE)) {
            assertEquals(STORED, new AddressFile(Files.write(folder.resolve("peers"), text.getBytes(charset))).load());
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hearsay-peers 2|line 1: this release reads 'hearsay-peers 1'",
                "some other file|line 1: an address book starts with",
                "hearsay-peers 1;;/ip4/192.0.2.7/tcp/1|line 3: write an IP address with a peer id",
                "hearsay-peers 1;192.0.2.7:1|line 2: "
            })
    void aWrongFileIsRefusedWithItsLineAndLeftAlone(String lines, String message) throws IOException {
        String text = lines.replace(';', '\n');
        Path file = Files.writeString(folder.resolve("peers"), text);
        String failure =
                assertThrows(PeerException.class, new AddressFile(file)::load).getMessage();
        assertTrue(failure.startsWith("address book " + file + ", " + message), failure);
        assertEquals(text, Files.readString(file));
    }

    @Test
    void aMissingFolderFailsAtTheStart() {
        String failure = assertThrows(PeerException.class, new AddressFile(folder.resolve("no/peers"))::load)
                .getMessage();
        assertTrue(failure.endsWith("its folder does not exist"), failure);
    }
}
