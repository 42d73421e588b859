package system;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.service.Service;
import java.net.InetSocketAddress;
import java.time.Duration;

/** A service with shared flags and an hourly job. {@code /NAME} reads a flag, and {@code /NAME?VALUE} sets it. Argument: 0, 1 or 2. */
public class Shop {
    public static void main(String[] args) throws Exception {
        int i = Integer.parseInt(args[0]);
        Cluster cluster = Hearsay.builder().name("shop-" + i).bind("127.0.0.1", 7946 + i)
                .seeds("127.0.0.1:7946,127.0.0.1:7947,127.0.0.1:7948")
                .voters("shop-0", "shop-1", "shop-2").open();
        var flags = cluster.state().map("flags", Codec.TEXT);
        if (flags.get("dark-mode") == null) flags.put("dark-mode", "off").get();

        HttpServer http = HttpServer.create(new InetSocketAddress("127.0.0.1", 8080 + i), 0);
        http.createContext("/", call -> {
            String name = call.getRequestURI().getPath().substring(1);
            String value = call.getRequestURI().getQuery();
            if (value != null) flags.put(name, value).join();
            byte[] body = String.valueOf(flags.get(name)).getBytes();
            call.sendResponseHeaders(200, body.length);
            try (var out = call.getResponseBody()) { out.write(body); }
        });
        http.start();
        cluster.onShutdown(() -> http.stop(1));
        cluster.services().register(Service.of("shop", 8080 + i)).get();
        cluster.leases().every("report", Duration.ofHours(1), lease -> System.out.println("REPORT"));
    }
}
