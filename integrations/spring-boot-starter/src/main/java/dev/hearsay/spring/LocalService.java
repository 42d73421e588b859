package dev.hearsay.spring;

import dev.hearsay.api.service.Service;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Describes the application as a service. */
final class LocalService {
    private static final Logger log = LoggerFactory.getLogger(LocalService.class);
    private static final String PREFIX = "hearsay.registration.";
    private static final List<String> CLOUD_SWITCHES = List.of(
            "spring.cloud.discovery.enabled",
            "spring.cloud.service-registry.enabled",
            "spring.cloud.service-registry.auto-registration.enabled");

    private final HearsayProperties.Registration properties;
    private final Environment environment;

    LocalService(HearsayProperties.Registration properties, Environment environment) {
        this.properties = properties;
        this.environment = environment;
    }

    /** Returns null until a web server runs. */
    @Nullable Integer port() {
        if (properties.port() != null) {
            return properties.port();
        }
        int port = environment.getProperty("local.server.port", Integer.class, 0);
        return port > 0 ? port : null;
    }

    /**
     * Returns null if the application offers no service.
     *
     * @param web whether a missing port deserves a warning
     * @param needsNoPort whether to offer a service with port 0 if the application has no port
     */
    @Nullable Service describe(boolean web, boolean needsNoPort) {
        if (!properties.enabled() || !CLOUD_SWITCHES.stream().allMatch(this::isOn)) {
            return null;
        }
        Integer own = port();
        if (own == null && !needsNoPort) {
            if (web) {
                log.warn(
                        "The application is not registered as a service: it has no embedded web server that tells its port."
                                + " Set {}port, or {}enabled=false",
                        PREFIX,
                        PREFIX);
            }
            return null;
        }
        String name = Objects.requireNonNullElse(
                        properties.name(), environment.getProperty("spring.application.name", ""))
                .strip();
        if (name.isEmpty()) {
            if (own != null) {
                log.warn(
                        "The application is not registered as a service. Set spring.application.name, or {}enabled=false",
                        PREFIX);
            }
            return null;
        }
        if (own != null && (own < 1 || own > 0xFFFF)) {
            throw new InvalidPropertyException(PREFIX + "port", own + " is out of range: must be 1 to 65535");
        }
        InvalidPropertyException.requireResolved(PREFIX + "name", name);
        InvalidPropertyException.requireResolved(PREFIX + "address", address());
        InvalidPropertyException.requireResolved(PREFIX + "tags", properties.tags());
        InvalidPropertyException.requireResolved(PREFIX + "metadata", properties.metadata());
        Service named = part("name", () -> Service.of(name, own == null ? 0 : own));
        Service located = part("address", () -> named.withAddress(address()));
        Service tagged = part("tags", () -> located.withTags(properties.tags().toArray(String[]::new)));
        return part("metadata", () -> tagged.withMeta(metadata()));
    }

    private static Service part(String property, Supplier<Service> step) {
        return InvalidPropertyException.naming(PREFIX + property, step);
    }

    private String address() {
        if (properties.address() != null) {
            return properties.address().strip();
        }
        InetAddress bound = Binder.get(environment)
                .bind("server.address", InetAddress.class)
                .orElse(null);
        return bound == null || bound.isAnyLocalAddress() ? "" : bound.getHostAddress();
    }

    private Map<String, String> metadata() {
        Map<String, String> metadata = new TreeMap<>(properties.metadata());
        if (isOn("server.ssl.enabled")
                && Binder.get(environment)
                        .bind("server.ssl", Bindable.mapOf(String.class, String.class))
                        .isBound()) {
            // Spring Cloud Consul uses the same key.
            metadata.putIfAbsent("secure", "true");
        }
        String management = environment.getProperty("local.management.port");
        if (management != null && !management.equals(environment.getProperty("local.server.port"))) {
            // Spring Boot Admin reads it.
            metadata.putIfAbsent("management.port", management);
        }
        return metadata;
    }

    private boolean isOn(String property) {
        return environment.getProperty(property, Boolean.class, true);
    }
}
