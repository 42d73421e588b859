package dev.hearsay.examples.shop;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Writes HAProxy's configuration. */
final class HaproxyConfig {
    private static final String RETRIES =
            "retries 2\n    option redispatch 1\n    retry-on conn-failure empty-response";

    private HaproxyConfig() {}

    static String of(List<Frontend> frontends, int dnsPort, List<Integer> instancePorts) {
        StringBuilder config = new StringBuilder("""
                global
                    maxconn 1000

                resolvers hearsay
                    nameserver agent 127.0.0.1:%s
                    %s
                    timeout retry 100ms

                defaults
                    mode http
                    balance roundrobin
                    option httpchk GET /
                    timeout connect 1s
                    timeout check 1s
                    timeout client 10s
                    timeout server 10s
                """.formatted(dnsPort, Detection.HEARSAY.setting));
        for (Frontend frontend : frontends) {
            config.append("""

                    listen %s
                        bind 127.0.0.1:%s
                        %s
                        %s
                    """.formatted(
                    frontend.detection().name().toLowerCase(Locale.ROOT) + (frontend.retries() ? "_with_retries" : ""),
                    frontend.port(),
                    frontend.retries() ? RETRIES : "retries 0",
                    servers(frontend.detection(), instancePorts)));
        }
        return config.toString();
    }

    private static String servers(Detection detection, List<Integer> ports) {
        if (detection == Detection.HEARSAY) {
            return "server-template shop 10 " + ShopDns.NAME
                    + " resolvers hearsay resolve-opts allow-dup-ip init-addr none";
        }
        return ports.stream()
                .map(port -> "server shop-" + port + " 127.0.0.1:" + port + " " + detection.setting)
                .collect(Collectors.joining("\n    "));
    }
}
