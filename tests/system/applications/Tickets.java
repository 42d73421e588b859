package system;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.State;
import dev.hearsay.api.lease.Grant;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;

/** Draws rising numbers under a lock, at {@code /lease}, {@code /confirmed} and {@code /claim}. Arguments: name, address, seeds. */
public class Tickets {
    public static void main(String[] args) throws Exception {
        Cluster cluster = Hearsay.builder()
                .name(args[0])
                .bind(args[1], 7946)
                .encrypt(Routes.KEY)
                .seeds(args[2])
                .voters("tickets-0", "tickets-1", "tickets-2")
                .open();
        var leases = cluster.leases();
        State state = cluster.state();

        HttpServer http = HttpServer.create(new InetSocketAddress(Routes.PORT), 0);
        http.createContext("/readyz", call -> reply(call, 200, "ready"));
        http.createContext(
                "/members",
                call -> reply(
                        call,
                        200,
                        cluster.members().stream()
                                .filter(member -> member.status().live())
                                .count()));
        http.createContext("/lease", call -> draw(call, leases.hold("next").join(), state, "lease"));
        http.createContext(
                "/confirmed", call -> draw(call, leases.hold("next").join(), state.confirmedByAll(), "lease"));
        http.createContext(
                "/claim", call -> draw(call, leases.claim(List.of("next")).join(), state, "claim"));
        http.start();
        cluster.onShutdown(() -> http.stop(1));
    }

    private static void draw(HttpExchange call, Grant lock, State state, String key) throws IOException {
        var numbers = state.map("numbers", Codec.TEXT);
        long next;
        boolean held;
        try {
            String last = numbers.get(key);
            next = last == null ? 1 : Long.parseLong(last) + 1;
            numbers.put(key, String.valueOf(next)).join();
        } finally {
            held = lock.release();
        }
        reply(call, held ? 200 : 503, next);
    }

    private static void reply(HttpExchange call, int status, Object answer) throws IOException {
        try (call) {
            byte[] body = answer.toString().getBytes();
            call.sendResponseHeaders(status, body.length);
            call.getResponseBody().write(body);
        }
    }
}
