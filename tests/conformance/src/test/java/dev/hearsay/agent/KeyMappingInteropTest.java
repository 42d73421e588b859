package dev.hearsay.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.dns.Programs;
import dev.hearsay.api.partition.KeyHash;
import dev.hearsay.api.partition.PartitionMap;
import dev.hearsay.api.partition.PartitionSettings;
import dev.hearsay.api.partition.Ring;
import dev.hearsay.net.Await;
import dev.hearsay.net.Ports;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Real nginx and Redis servers map 100,000 keys as the library does. */
@Timeout(180)
class KeyMappingInteropTest {
    private static final int KEYS = 100_000;

    /** The replies to one batch must fit the socket's buffer. */
    private static final int BATCH = 100;

    @TempDir
    Path folder;

    /** The answer to a request is the rest of the next line that begins with the prefix. */
    private record Exchange(Function<String, String> request, String prefix, Function<String, String> expected) {}

    @Test
    void nginxPicksTheServerOfTheRing() throws Exception {
        int port = Ports.free();
        Ring.Builder ring = Ring.ketama();
        StringBuilder upstream = new StringBuilder();
        StringBuilder listen = new StringBuilder();
        for (int i = 1; i <= 10; i++) {
            String address = i <= 4 ? "127.95.26." + i + ":" + port : "unix:" + folder.resolve("up" + i);
            ring.server(address, 1 + i % 3);
            upstream.append("server " + address + " weight=" + (1 + i % 3) + ";");
            listen.append("listen " + address + ";");
        }
        Files.writeString(folder.resolve("nginx.conf"), """
                daemon off; master_process off; pid nginx.pid; events {}
                http {
                  access_log off; keepalive_requests 1000000;
                  client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
                  upstream ring { hash $arg_key consistent; %s keepalive 16; }
                  server { %s return 204; }
                  server {
                    listen unix:%s;
                    proxy_http_version 1.1; proxy_set_header Connection ""; add_header Owner $upstream_addr;
                    location / { proxy_pass http://ring; }
                  }
                }
                """.formatted(upstream, listen, socket()));
        compare(
                new Exchange(
                        key -> "GET /?key=" + key + " HTTP/1.1\r\nHost: ring\r\n\r\n", "Owner: ", ring.build()::owner),
                Programs.find("nginx"),
                "-p",
                folder.toString(),
                "-c",
                "nginx.conf",
                "-e",
                "stderr");
    }

    @Test
    void redisNamesThePartitionAsTheSlot() throws Exception {
        PartitionMap map = PartitionMap.of(
                List.of(), PartitionSettings.DEFAULT.withKeyHash(KeyHash.REDIS).withCount(KeyHash.REDIS_SLOTS));
        Files.writeString(
                folder.resolve("redis.conf"),
                "port 0\nbind 127.95.26.1\nunixsocket " + socket()
                        + "\ncluster-enabled yes\nsave ''\nloglevel warning\n");
        compare(
                new Exchange(key -> "CLUSTER KEYSLOT " + key + "\r\n", ":", key -> "" + map.partition(key)),
                Programs.find("redis-server"),
                "redis.conf");
    }

    private Path socket() {
        return folder.resolve("socket");
    }

    private void compare(Exchange exchange, String... command) throws Exception {
        Process server = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        try (SocketChannel channel = connect(server)) {
            BufferedReader replies = new BufferedReader(Channels.newReader(channel, UTF_8));
            Random random = new Random(26);
            for (int done = 0; done < KEYS; done += BATCH) {
                List<String> keys =
                        Stream.generate(() -> key(random)).limit(BATCH).toList();
                channel.write(UTF_8.encode(keys.stream().map(exchange.request()).collect(Collectors.joining())));
                for (String key : keys) {
                    String line = replies.readLine();
                    while (!line.startsWith(exchange.prefix())) {
                        line = replies.readLine();
                    }
                    assertEquals(line, exchange.prefix() + exchange.expected().apply(key), key);
                }
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    private SocketChannel connect(Process server) throws IOException {
        UnixDomainSocketAddress address = UnixDomainSocketAddress.of(socket());
        Await.until("the server listens", () -> {
            try (SocketChannel probe = SocketChannel.open(address)) {
                return probe.isConnected();
            } catch (IOException notYet) {
                return !server.isAlive();
            }
        });
        assertTrue(server.isAlive(), () -> server.inputReader(UTF_8).lines().collect(Collectors.joining("\n")));
        return SocketChannel.open(address);
    }

    /** Braces are frequent, for empty, nested and open hash tags. */
    private static String key(Random random) {
        String letters = "{{}}abcdefXYZ0123456789:.-é鍵";
        StringBuilder key = new StringBuilder();
        random.ints(1 + random.nextInt(40), 0, letters.length()).forEach(i -> key.append(letters.charAt(i)));
        return key.toString();
    }
}
