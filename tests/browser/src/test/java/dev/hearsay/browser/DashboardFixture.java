package dev.hearsay.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.agent.AgentProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;

/** A browser for the dashboards of real agents. An agent is known by the last number of its address. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DashboardFixture {
    static final String NET = "127.0.72.";

    final HttpClient client = HttpClient.newHttpClient();
    Chromium browser;

    @BeforeAll
    void startBrowser() {
        browser = Chromium.start();
    }

    @AfterAll
    void closeBrowser() {
        browser.close();
    }

    @AfterEach
    void nothingWentWrong() {
        // What an agent refuses, or its death cuts off, is written to the console by the browser itself.
        assertEquals(
                List.of(),
                browser.errors("Failed to load resource").stream()
                        .filter(error -> !error.contains("net::ERR_"))
                        .toList());
    }

    /** Goes to another place of the page that is open. */
    Chromium go(String hash) {
        browser.run("location.hash = arguments[0]", hash);
        return browser;
    }

    /** Checks the page at a laptop's and a phone's size, and keeps pictures of that element on both. */
    void usable(String name, String css) throws IOException {
        browser.size(1280, 800).accessible(name).fits().picture("dashboard-" + name);
        browser.size(360, 740).fits().size(390, 844);
        browser.run("document.querySelector(arguments[0]).scrollIntoView({block: 'center'})", css);
        browser.fits().picture("dashboard-" + name + "-phone").size(1280, 900);
    }

    void live(int host, String where) {
        browser.size(1280, 900).open(page(host).resolve("docs")).errors("");
        browser.open(page(host).resolve(where));
        phase("live");
    }

    void phase(String phase) {
        browser.until(
                "the connection is " + phase,
                "return document.querySelector('#connection').dataset.phase === arguments[0]",
                phase);
    }

    void row(String name, String status) {
        browser.until(
                name + " is " + status,
                "const r = document.querySelector(`tr[data-name='${arguments[0]}']`); return r !== null && r.dataset.status === arguments[1]",
                name,
                status);
    }

    static AgentProcess agent(String name, int host, String... more) throws IOException {
        List<String> flags = new ArrayList<>(List.of("-http-addr=" + NET + host + ":7474"));
        flags.addAll(List.of(more));
        return AgentProcess.startHearsay(name, NET + host, flags.toArray(new String[0]));
    }

    static URI page(int host) {
        return URI.create("http://" + NET + host + ":7474/ui/");
    }

    String get(int host, String path) throws IOException, InterruptedException {
        return client.send(
                        HttpRequest.newBuilder(page(host).resolve(path)).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }

    void send(int host, String method, String path, String json) throws IOException, InterruptedException {
        send(request(host, method, path, json));
    }

    static HttpRequest.Builder request(int host, String method, String path, String json) {
        return HttpRequest.newBuilder(page(host).resolve(path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(json));
    }

    void send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertTrue(response.statusCode() < 300, response.body());
    }

    static String encoded(String text) {
        return java.net.URLEncoder.encode(text, java.nio.charset.StandardCharsets.UTF_8)
                .replace("+", "%20");
    }
}
