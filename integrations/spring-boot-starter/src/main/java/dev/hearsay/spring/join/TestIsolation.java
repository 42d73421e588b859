package dev.hearsay.spring.join;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * Keeps a test's member away from the application's real cluster and files. A property source below the test's own
 * properties hides what the test would inherit from files, variables and system properties.
 */
public final class TestIsolation {
    private static final String SOURCE = "hearsayTestIsolation";

    /** Spring puts a test's own properties above these. The application's file is not the test's, even if the test names it. */
    private static final Pattern FIRST_INHERITED = Pattern.compile(
            "spring\\.application\\.json|systemProperties|(class path resource|file|URL) \\[(.*[/:])?application\\.\\w+]");

    private TestIsolation() {}

    /**
     * Isolates a context that has yet to be refreshed.
     *
     * @param voter the member that replaces inherited voters, so that leases and ShedLock work. It may be a placeholder
     */
    public static void apply(ConfigurableEnvironment environment, String voter) {
        Map<String, Object> values = new HashMap<>(Map.of(
                "hearsay.bind", "127.0.0.1:0",
                "hearsay.advertise", "",
                "hearsay.seeds", "",
                "hearsay.bootstrap", "auto",
                "hearsay.state.file", "",
                "hearsay.state.sync", ""));
        Binder inherited = Binder.get(environment);
        if (!inherited
                .bind("hearsay.voters", Bindable.listOf(String.class))
                .orElse(List.of())
                .isEmpty()) {
            values.put("hearsay.voters", voter);
            if (inherited.bind("hearsay.name", String.class).orElse("").isBlank()) {
                values.put(
                        "hearsay.name", "test-" + UUID.randomUUID().toString().substring(0, 8));
            }
        }
        MutablePropertySources sources = environment.getPropertySources();
        MapPropertySource source = new MapPropertySource(SOURCE, values);
        sources.stream()
                .map(PropertySource::getName)
                .filter(FIRST_INHERITED.asMatchPredicate())
                .findFirst()
                .ifPresentOrElse(first -> sources.addBefore(first, source), () -> sources.addFirst(source));
    }

    /** Returns whether this is the environment of a test. */
    public static boolean isApplied(ConfigurableEnvironment environment) {
        return environment.getPropertySources().contains(SOURCE);
    }

    /** Returns whether the test itself sets that property. */
    public static boolean isSetByTest(ConfigurableEnvironment environment, String property) {
        List<PropertySource<?>> own = environment.getPropertySources().stream()
                .filter(source -> !ConfigurationPropertySources.isAttachedConfigurationPropertySource(source))
                .takeWhile(source -> !source.getName().equals(SOURCE))
                .toList();
        return new Binder(ConfigurationPropertySources.from(own))
                .bind(property, String.class)
                .isBound();
    }
}
