package dev.hearsay.examples.shop;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.hearsay.Hearsay;
import dev.hearsay.api.Bootstrap;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.service.Service;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/** One instance of the shop: a web server that is a member of the cluster. */
public final class ShopInstance {
    private ShopInstance() {}

    /** Takes its name, its HTTP port and the address of a member. Runs until standard input ends. */
    public static void main(String[] args) throws Exception {
        String name = args[0];
        int port = Integer.parseInt(args[1]);
        try (Cluster cluster = Hearsay.builder()
                .name(name)
                .bind("127.0.0.1", 0)
                .seeds(args[2])
                .bootstrap(Bootstrap.NEVER)
                .open()) {
            HttpServer server = serve(name, port);
            cluster.onShutdown(() -> server.stop(1));
            // The service ends with this process, so it needs no check to notice a crash.
            cluster.services().register(Service.of("shop", port)).get();
            System.in.transferTo(OutputStream.nullOutputStream());
        }
    }

    private static HttpServer serve(String name, int port) throws IOException {
        // The JDK writes headers and body separately, and the body would wait for a delayed ACK.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        byte[] products = ("Tea, coffee and cocoa from " + name + "\n").getBytes(UTF_8);
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1024);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, products.length);
                exchange.getResponseBody().write(products);
            }
        });
        server.start();
        return server;
    }
}
