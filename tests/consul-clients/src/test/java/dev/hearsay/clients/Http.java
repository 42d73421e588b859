package dev.hearsay.clients;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The test's own requests, to {@code HOST:PORT/PATH}. */
final class Http {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Http() {}

    static JsonNode get(String where) throws IOException {
        try (InputStream body = open(where).getInputStream()) {
            return JSON.readTree(body);
        }
    }

    static void put(String where, Object json) throws IOException {
        HttpURLConnection request = open(where);
        request.setRequestMethod("PUT");
        request.setDoOutput(true);
        JSON.writeValue(request.getOutputStream(), json);
        request.getInputStream().close();
    }

    private static HttpURLConnection open(String where) throws IOException {
        var request = (HttpURLConnection) URI.create("http://" + where).toURL().openConnection(Proxy.NO_PROXY);
        request.setRequestProperty("Accept", "application/json");
        request.setReadTimeout(30_000);
        return request;
    }
}
