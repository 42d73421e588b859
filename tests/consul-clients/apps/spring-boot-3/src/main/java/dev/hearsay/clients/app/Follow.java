package dev.hearsay.clients.app;

import java.io.IOException;
import java.util.stream.Collectors;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.cloud.client.discovery.event.HeartbeatEvent;
import org.springframework.context.event.EventListener;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application with Spring Cloud Consul. The tests' class {@code Application} describes its arguments and its output. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
public class Follow {
    private final DiscoveryClient discovery;

    Follow(DiscoveryClient discovery) {
        this.discovery = discovery;
    }

    public static void main(String[] args) throws IOException {
        var application = new SpringApplicationBuilder(Follow.class)
                .properties(
                        "spring.application.name=" + args[0],
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "spring.cloud.inetutils.ignored-interfaces=.*",
                        "spring.cloud.consul.host=" + args[1],
                        "spring.cloud.consul.port=" + args[2],
                        "spring.cloud.consul.discovery.hostname=localhost",
                        "spring.cloud.consul.discovery.tags=client",
                        "spring.cloud.consul.discovery.query-passing=true",
                        "spring.cloud.consul.discovery.health-check-path=/health",
                        "spring.cloud.consul.discovery.health-check-interval=1s");
        var running = application.run();
        try (running) {
            System.in.readAllBytes();
        }
    }

    @GetMapping("/health")
    String health() {
        return "all is well";
    }

    /** Spring sends this event after each blocking query of the catalog. */
    @EventListener(HeartbeatEvent.class)
    void report() {
        System.out.println(discovery.getInstances("web").stream()
                .map(web -> web.getInstanceId() + "@" + web.getUri().getAuthority() + "/"
                        + web.getMetadata().get("version"))
                .collect(Collectors.joining(" ", "sees ", "")));
    }
}
