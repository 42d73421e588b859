package system;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RefusedException;
import dev.hearsay.api.message.RequestType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/**
 * Lots as entities in PostgreSQL, at {@code /bid?LOT=AMOUNT}, {@code /bids?LOT} and {@code /owner?LOT}. Arguments: name,
 * address, seeds, JDBC URL.
 */
public class Auctions {
    private static final RequestType<String, String> BID = RequestType.of("bid", Codec.TEXT, Codec.TEXT);
    private static final RequestType<String, String> BIDS = RequestType.of("bids", Codec.TEXT, Codec.TEXT);

    /** A bid changes the memory first, and each save replaces the whole list. So a copy that should have been dropped shows. */
    private static final class Lot {
        private final String url;
        private final String id;
        private long version;
        private String bids;

        Lot(String url, String id) throws SQLException {
            this.url = url;
            this.id = id;
            try (Connection database = DriverManager.getConnection(url);
                    PreparedStatement select = database.prepareStatement("SELECT version, bids FROM lots WHERE id = ?")) {
                select.setString(1, id);
                ResultSet row = select.executeQuery();
                if (!row.next()) {
                    throw new Refusal("no_lot", "there is no " + id);
                }
                version = row.getLong(1);
                bids = row.getString(2);
            }
        }

        String accept(String amount) throws SQLException {
            long price = Long.parseLong(bids.substring(bids.lastIndexOf(' ') + 1));
            if (Long.parseLong(amount) <= price) {
                throw new Refusal("too_low", "the price is " + price);
            }
            bids += " " + amount;
            try (Connection database = DriverManager.getConnection(url);
                    PreparedStatement update = database.prepareStatement(
                            "UPDATE lots SET bids = ?, version = version + 1 WHERE id = ? AND version = ?")) {
                update.setString(1, bids);
                update.setString(2, id);
                update.setLong(3, version);
                if (update.executeUpdate() == 0) {
                    throw new IllegalStateException("another owner has changed " + id);
                }
            }
            version++;
            return amount;
        }
    }

    public static void main(String[] args) throws Exception {
        Cluster cluster = Hearsay.builder()
                .name(args[0])
                .bind(args[1], 7946)
                .encrypt(Routes.KEY)
                .seeds(args[2])
                .open();
        Entities<Lot> lots = cluster.entities("lot", id -> new Lot(args[3], id))
                .onRequest(BID, Lot::accept)
                .onRequest(BIDS, (lot, none) -> lot.bids)
                .build();

        HttpServer http = HttpServer.create(new InetSocketAddress(Routes.PORT), 0);
        http.setExecutor(Executors.newCachedThreadPool());
        http.createContext("/readyz", call -> answer(call, () -> "ready"));
        http.createContext("/owner", call -> answer(call, () -> lots.owner(query(call))));
        http.createContext("/bids", call -> answer(call, lots.request(query(call), BIDS, "")::get));
        http.createContext("/bid", call -> {
            String[] bid = query(call).split("=");
            answer(call, lots.request(bid[0], BID, bid[1])::get);
        });
        http.start();
        cluster.onShutdown(() -> http.stop(1));
    }

    private static String query(HttpExchange call) {
        return call.getRequestURI().getQuery();
    }

    private static void answer(HttpExchange call, Callable<String> result) throws IOException {
        try {
            reply(call, 200, result.call());
        } catch (ExecutionException e) {
            reply(call, e.getCause() instanceof RefusedException ? 409 : 503, e.getMessage());
        } catch (Exception e) {
            reply(call, 503, e.toString());
        }
    }

    private static void reply(HttpExchange call, int status, String text) throws IOException {
        try (call) {
            byte[] body = text.getBytes();
            call.sendResponseHeaders(status, body.length);
            call.getResponseBody().write(body);
        }
    }
}
