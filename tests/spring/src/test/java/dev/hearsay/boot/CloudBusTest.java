package dev.hearsay.boot;

import static dev.hearsay.boot.Fixtures.eventually;
import static dev.hearsay.boot.Fixtures.node;
import static dev.hearsay.boot.Fixtures.port;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.topic.Gap;
import dev.hearsay.api.topic.Topic;
import dev.hearsay.spring.test.Applications;
import dev.hearsay.spring.test.HearsayTest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.bus.BusBridge;
import org.springframework.cloud.bus.event.RemoteApplicationEvent;
import org.springframework.cloud.bus.jackson.RemoteApplicationEventScan;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.web.client.RestClient;

/** Two instances of orders and one of stock, with Spring Cloud Bus and no broker. */
@HearsayTest(
        value = CloudBusTest.App.class,
        instances = 1,
        properties = {
            "hearsay.bus.enabled=true",
            "spring.application.name=orders",
            "spring.cloud.bus.id=${spring.application.name}:${hearsay.name}",
            "management.endpoints.web.exposure.include=busrefresh,busenv,busshutdown",
            "management.endpoint.env.post.valid-keys-regex=colour",
            "management.endpoint.busshutdown.access=unrestricted"
        })
class CloudBusTest {
    private static List<ApplicationContext> all;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @RemoteApplicationEventScan
    static class App {
        final List<String> heard = new CopyOnWriteArrayList<>();

        @EventListener
        void refreshed(RefreshScopeRefreshedEvent event) {
            heard.add("refresh");
        }

        @EventListener
        void noted(Note note) {
            heard.add(note.content);
        }
    }

    public static class Note extends RemoteApplicationEvent {
        public String content;

        Note() {}

        Note(String content) {
            super(content, "orders:instance-0", () -> "**");
            this.content = content;
        }
    }

    @BeforeAll
    static void start(Applications applications) {
        String quick = "spring.main.web-application-type=none";
        all = List.of(
                applications.get(0),
                applications.start(quick),
                applications.start(quick, "spring.application.name=stock", "spring.main.lazy-initialization=true"));
    }

    @AfterEach
    void forget() {
        all.forEach(each -> each.getBean(App.class).heard.clear());
    }

    private static void post(String path, Map<String, String> body) {
        RestClient.create("http://127.0.0.1:" + port(all.get(0)))
                .post()
                .uri("/actuator/" + path)
                .header("Content-Type", "application/json")
                .body(body)
                .retrieve()
                .toBodilessEntity();
    }

    /** Ends with a custom event, which nothing of the same publisher can follow. */
    private static void assertHeard(String... expected) {
        all.get(0).publishEvent(new Note("end"));
        eventually(() ->
                assertThat(all).allMatch(each -> each.getBean(App.class).heard.contains("end")));
        assertThat(all)
                .map(each -> String.join(" ", each.getBean(App.class).heard))
                .containsExactly(expected);
    }

    @Test
    void busrefresh_refreshes_each_instance_once() {
        post("busrefresh", Map.of());
        assertHeard("refresh end", "refresh end", "refresh end");
    }

    @Test
    void a_destination_selects_applications_and_instances() {
        post("busrefresh/stock", Map.of());
        assertHeard("end", "end", "refresh end");
        forget();
        post("busrefresh/orders:instance-1", Map.of());
        assertHeard("end", "refresh end", "end");
    }

    @Test
    void busenv_sets_a_property_everywhere() {
        post("busenv", Map.of("name", "colour", "value", "green"));
        eventually(() -> assertThat(all)
                .map(each -> each.getEnvironment().getProperty("colour"))
                .containsOnly("green"));
    }

    @Test
    void busshutdown_ends_its_destination(Applications applications) {
        Cluster batch =
                node(applications.start("spring.main.web-application-type=none", "spring.application.name=batch"));
        post("busshutdown/batch", Map.of());
        assertThat(batch.closed()).succeedsWithin(Fixtures.PATIENCE);
        assertHeard("end", "end", "end");
    }

    @Test
    void only_registered_types_are_decoded() {
        Topic<String> bus = node(all.get(0)).topic("hearsay.bus/springCloudBus", Codec.TEXT);
        String event = """
                {"type":"%s","content":"%s","originService":"other","destinationService":"**","added":1}""";
        bus.publish(event.formatted(Note.class.getName(), "by-class-name"));
        bus.publish("no JSON");
        bus.publish(event.formatted("CloudBusTest$Note", "registered"));
        eventually(() -> assertThat(all)
                .allSatisfy(each -> assertThat(each.getBean(App.class).heard).containsExactly("registered")));
    }

    @Test
    void a_gap_refreshes_only_its_instance() {
        ReflectionTestUtils.invokeMethod(all.get(0).getBean(BusBridge.class), "onGap", new Gap("instance-1", 1, 1, 1));
        assertHeard("refresh end", "end", "end");
    }

    @Test
    void an_oversized_event_fails_at_its_sender() {
        assertThatThrownBy(() -> all.get(0).publishEvent(new Note("x".repeat(Topic.MAX_BYTES))))
                .hasMessageContaining("1 MiB");
    }
}
