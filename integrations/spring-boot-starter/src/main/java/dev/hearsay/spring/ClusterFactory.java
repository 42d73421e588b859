package dev.hearsay.spring;

import dev.hearsay.Hearsay;
import dev.hearsay.HearsayException;
import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.LeaveBudget;
import dev.hearsay.core.state.StateConfig;
import dev.hearsay.node.text.HostPort;
import dev.hearsay.spring.join.TestIsolation;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.StringUtils;
import org.springframework.util.unit.DataSize;

/** Starts the node that the properties describe. It has no seeds yet: see {@link SeedJoin}. */
final class ClusterFactory {
    private final HearsayProperties properties;
    private final ConfigurableEnvironment environment;

    ClusterFactory(HearsayProperties properties, ConfigurableEnvironment environment) {
        this.properties = properties;
        this.environment = environment;
    }

    /** @param sources the names of the beans that will be the member's seed sources */
    Cluster start(List<HearsayCustomizer> customizers, @Nullable SslBundles bundles, List<String> sources) {
        Hearsay.Builder builder = builder();
        Optional.ofNullable(properties.transport()).ifPresent(builder::transport);
        Optional.ofNullable(BundleTls.of(properties.tls(), bundles)).ifPresent(builder::tls);
        customizers.forEach(customizer -> customizer.customize(builder));
        if (TestIsolation.isApplied(environment)) {
            isolate(builder);
        }
        // A refusal at the join would come after the state file is open and the application's beans have started.
        String[] seeds = properties.checkedSeeds().toArray(String[]::new);
        if (seeds.length > 0) {
            InvalidPropertyException.naming("hearsay.seeds", () -> builder.expectSeeds(seeds));
        }
        sources.forEach(bean -> builder.confinement().refuse("seed source '" + bean + "'"));
        try {
            Cluster cluster = bind(builder);
            cluster.feature(LeaveBudget.class).budget(properties.leaveBudget());
            return cluster;
        } catch (HearsayException | IllegalArgumentException e) {
            String property = propertyOf(String.valueOf(e.getMessage()));
            throw property == null ? e : new InvalidPropertyException(property, e.getMessage());
        }
    }

    private Cluster bind(Hearsay.Builder builder) {
        try {
            return builder.start();
        } catch (HearsayException e) {
            HostPort address = bindAddress(properties.bind().strip());
            if (!(e.getCause() instanceof BindException) || !hasFreePort(address.host())) {
                throw e;
            }
            throw new InvalidPropertyException(
                    "hearsay.bind",
                    e.getMessage()
                            + ". For several applications on one machine, give the later ones hearsay.bind="
                            + properties.bind().strip().replaceAll("^0\\.0\\.0\\.0|:\\d+$", "") + ":0 and"
                            + " hearsay.seeds=localhost:" + address.port());
        }
    }

    /** Tells a taken port from an address of another machine. The system's message would, but it is translated. */
    private static boolean hasFreePort(String host) {
        try {
            new DatagramSocket(new InetSocketAddress(host, 0)).close();
            return true;
        } catch (SocketException e) {
            return false;
        }
    }

    private static HostPort bindAddress(String text) {
        if (text.matches("\\d+")) {
            throw new IllegalArgumentException("'" + text + "' is a number. Write :" + text + " for that port");
        }
        return text.matches("(:\\d+)?")
                ? HostPort.parse(text, Hearsay.DEFAULT_PORT)
                : address(text, Hearsay.DEFAULT_PORT);
    }

    private static HostPort address(String text, int defaultPort) {
        String problem = "'" + text + "' is not an address. Write host, host:port or [ipv6]:port";
        if (text.matches("\\d+(:\\d+)?")) {
            throw new IllegalArgumentException(problem);
        }
        try {
            return HostPort.parse(text, defaultPort).requireHost();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(problem + ", with a port up to 65535", e);
        }
    }

    private Hearsay.Builder builder() {
        InvalidPropertyException.requireWait("hearsay.leave-budget", properties.leaveBudget());
        // Spring closes the member, and ServiceRegistration decides on the drain period.
        Hearsay.Builder builder =
                Hearsay.builder().shutdownHook(false).drain(Duration.ZERO).name(defaultName());
        Duration timeout =
                InvalidPropertyException.requireWait("hearsay.shutdown-timeout", properties.shutdownTimeout());
        if (!timeout.isZero()) {
            if (properties.drain().compareTo(timeout.dividedBy(2)) > 0) {
                throw new InvalidPropertyException(
                        "hearsay.shutdown-timeout", "it must be at least twice hearsay.drain");
            }
            builder.shutdownTimeout(timeout);
        }
        builder.prefer(properties.prefer());
        apply("hearsay.name", properties.name(), builder::name);
        apply("hearsay.label", properties.label(), builder::label);
        if (properties.encrypt() != null && properties.encrypt().isBlank()) {
            throw new InvalidPropertyException(
                    "hearsay.encrypt", "the key is empty. Set it to a key from 'hearsay keygen', or to none");
        }
        apply("hearsay.encrypt", properties.encrypt(), builder::encrypt);
        apply("hearsay.datacenter", properties.datacenter(), builder::datacenter);
        if (Boolean.TRUE.equals(properties.state().sync())
                && !StringUtils.hasText(properties.state().file())) {
            throw new InvalidPropertyException(
                    "hearsay.state.sync", "there is no file to synchronize. Set hearsay.state.file");
        }
        DataSize rate = properties.state().rate();
        if (rate != null) {
            InvalidPropertyException.naming(
                    "hearsay.state.rate", () -> builder.state(StateConfig.DEFAULTS.withRate(rate.toBytes())));
        }
        apply("hearsay.lease-group", properties.leaseGroup(), builder::leaseGroup);
        InvalidPropertyException.naming(
                "hearsay.max-lease-term", () -> builder.maxLeaseTerm(properties.maxLeaseTerm()));
        properties
                .tags()
                .forEach((key, value) ->
                        builder.tag(key, InvalidPropertyException.requireResolved("hearsay.tags." + key, value)));
        place(builder);
        return builder;
    }

    /** Applies the properties that {@link Hearsay.Builder#isolate} forgets. */
    private void place(Hearsay.Builder builder) {
        builder.bootstrap(properties.bootstrap());
        apply("hearsay.bind", properties.bind(), text -> {
            HostPort address = bindAddress(text);
            return builder.bind(address.host(), address.port());
        });
        apply("hearsay.advertise", properties.advertise(), text -> {
            HostPort address = address(text, 0);
            return builder.advertise(address.host(), address.port());
        });
        apply("hearsay.voters", String.join(",", properties.voters()), builder::voters);
        apply(
                "hearsay.state.file",
                properties.state().file(),
                file -> builder.stateStore(
                        Path.of(file), !Boolean.FALSE.equals(properties.state().sync())));
    }

    /** The customizers are the application's, so only the test's own properties say where its member belongs. */
    private void isolate(Hearsay.Builder builder) {
        place(builder.isolate());
        // Also keeps out the members that the application's own code joins.
        if (properties.seeds().isEmpty() && !TestIsolation.isSetByTest(environment, "hearsay.label")) {
            builder.label(UUID.randomUUID().toString());
        }
    }

    /** The host's name would not do: several instances may share a host. */
    private String defaultName() {
        return environment.getProperty("spring.application.name", "application") + "-"
                + UUID.randomUUID().toString().substring(0, 8);
    }

    private static void apply(String property, @Nullable String value, Function<String, Hearsay.Builder> setter) {
        if (value != null && !value.isBlank()) {
            InvalidPropertyException.requireResolved(property, value);
            InvalidPropertyException.naming(property, () -> setter.apply(value.strip()));
        }
    }

    /** Some values fail only at the start. The library's message names the setting then. */
    private static @Nullable String propertyOf(String message) {
        if (message.contains("the SSL bundle")) {
            return "hearsay.tls.bundle";
        }
        if (message.contains("state store")) {
            return "hearsay.state.file";
        }
        Matcher setting = Pattern.compile("^(?:cannot |resolve |the |node )*(name|tags|bind|advertise|transport)")
                .matcher(message);
        return setting.find() ? "hearsay." + setting.group(1) : null;
    }
}
