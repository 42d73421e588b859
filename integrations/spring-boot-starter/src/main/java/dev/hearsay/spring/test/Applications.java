package dev.hearsay.spring.test;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.LocalState;
import dev.hearsay.spring.join.TestIsolation;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * The applications of a {@link HearsayTest}. Thread-safe. Each has free ports, no drain, and the member name {@code instance-N}, counted
 * from 0. Close a context to shut it down.
 */
public final class Applications {
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(10);

    private final Class<?> application;
    private final List<String> commonProperties;
    private final List<ConfigurableApplicationContext> contexts = new CopyOnWriteArrayList<>();

    /** Keeps out the members of other tests, which may remember a port that is reused here. */
    private final String label = UUID.randomUUID().toString();

    Applications(Class<?> application, List<String> commonProperties) {
        this.application = application;
        this.commonProperties = commonProperties;
    }

    /**
     * Returns an application by the order of their starts, from 0.
     *
     * @throws IndexOutOfBoundsException if fewer have started
     */
    public ConfigurableApplicationContext get(int index) {
        return contexts.get(index);
    }

    /** Starts one more instance of the test's application; see {@link #start(Class, String...)}. */
    public ConfigurableApplicationContext start(String... properties) {
        return start(application, properties);
    }

    /**
     * Starts an application, and waits until all running ones see each other and their services.
     *
     * @param properties as {@code name=value}; they override those of the annotation
     * @throws IllegalArgumentException if a property has no {@code =}
     * @throws IllegalStateException if they do not see each other within a minute
     */
    public synchronized ConfigurableApplicationContext start(Class<?> source, String... properties) {
        Map<String, String> values = defaults();
        Stream.concat(commonProperties.stream(), Stream.of(properties)).forEach(property -> {
            String[] pair = property.split("=", 2);
            if (pair.length < 2) {
                throw new IllegalArgumentException("property '" + property + "' has no value: write name=value");
            }
            values.put(pair[0].strip(), pair[1].strip());
        });
        SpringApplication instance = new SpringApplication(source);
        instance.addInitializers(starting -> {
            TestIsolation.apply(starting.getEnvironment(), "instance-0");
            freeManagementPort(starting.getEnvironment(), values);
        });
        ConfigurableApplicationContext context = instance.run(values.entrySet().stream()
                .map(each -> "--" + each.getKey() + "=" + each.getValue())
                .toArray(String[]::new));
        contexts.add(context);
        awaitAgreement();
        return context;
    }

    /** Only an application that has a port of its own for the actuator gets a free one. */
    private static void freeManagementPort(ConfigurableEnvironment environment, Map<String, String> given) {
        String property = "management.server.port";
        if (!given.containsKey(property) && environment.getProperty(property, Integer.class, 0) > 0) {
            environment.getPropertySources().addFirst(new MapPropertySource("hearsayTest", Map.of(property, "0")));
        }
    }

    private Map<String, String> defaults() {
        Map<String, String> values = new LinkedHashMap<>();
        values.put("hearsay.name", "instance-" + contexts.size());
        values.put(
                "hearsay.seeds",
                running().stream()
                        .map(node -> "127.0.0.1:" + node.self().address().getPort())
                        .collect(Collectors.joining(",")));
        values.put("hearsay.label", label);
        values.put("hearsay.drain", "0s");
        values.put("server.address", "127.0.0.1");
        values.put("server.port", "0");
        values.put("spring.main.banner-mode", "off");
        return values;
    }

    private List<Cluster> running() {
        return contexts.stream()
                .filter(context -> !context.isClosed())
                .map(context -> context.getBean(Cluster.class))
                .filter(node -> !node.closed().isDone() && node.self().status().live())
                .toList();
    }

    private void awaitAgreement() {
        long start = System.nanoTime();
        List<Cluster> nodes = running();
        for (Cluster observer : nodes) {
            for (Cluster other : nodes) {
                while (!sees(observer, other)) {
                    if (System.nanoTime() - start > PATIENCE.toNanos()
                            || Thread.currentThread().isInterrupted()) {
                        throw new IllegalStateException(observer.self().name() + " does not see "
                                + other.self().name() + " with its services");
                    }
                    LockSupport.parkNanos(POLL.toNanos());
                }
            }
        }
    }

    private static boolean sees(Cluster observer, Cluster other) {
        String name = other.self().name();
        return observer.member(name).filter(member -> member.status().live()).isPresent()
                && (observer.equals(other) || LocalState.of(observer).isReadable())
                && observer.services().instancesOn(name).equals(other.services().instancesOn(name));
    }

    /** Closes them side by side, because each waits for the news of its leave to spread. */
    void closeAll() {
        CompletableFuture.allOf(contexts.stream()
                        .map(context -> CompletableFuture.runAsync(
                                context::close, task -> new Thread(task, "hearsay-test-close").start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }
}
