package dev.hearsay.cache.spring;

import dev.hearsay.cache.ClusterCaches;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.core.env.Environment;

/** The properties {@code hearsay.cache.*}, and those of Boot's Caffeine caches. Null leaves the builder's default. */
@ConfigurationProperties(prefix = "hearsay.cache", ignoreUnknownFields = false)
record CacheProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String group,
        @Nullable String spec,
        @DefaultValue Map<String, String> specs,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration maxStaleness,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration giveUpAfter) {
    private static final Logger LOG = LoggerFactory.getLogger(CacheProperties.class);
    private static final String PREFIX = "hearsay.cache.";
    private static final String BOOT_SPEC = "spring.cache.caffeine.spec";
    private static final Pattern UNRESOLVED = Pattern.compile("\\$\\{([^}]+)}");

    /** Returns the caches that exist from the start. */
    static List<String> names(Environment environment) {
        return Binder.get(environment)
                .bind("spring.cache.cache-names", Bindable.listOf(String.class))
                .orElse(List.of());
    }

    /** Returns the spec of one cache. */
    String specOf(String cache, Environment environment) {
        return specs.getOrDefault(cache, spec != null ? spec : environment.getProperty(BOOT_SPEC, "maximumSize=10000"));
    }

    void applyTo(ClusterCaches.Builder builder, Environment environment) {
        set(
                PREFIX + "group",
                group == null ? environment.getProperty("spring.application.name") : group,
                builder::group);
        // An application that moves here from Boot's Caffeine caches keeps its expiry.
        set(BOOT_SPEC, spec == null ? environment.getProperty(BOOT_SPEC) : null, builder::spec);
        set(PREFIX + "spec", spec, builder::spec);
        specs.forEach((cache, own) -> set(PREFIX + "specs." + cache, own, text -> builder.spec(cache, text)));
        setTime(PREFIX + "max-staleness", maxStaleness, environment, builder::maxStaleness);
        setTime(PREFIX + "give-up-after", giveUpAfter, environment, builder::giveUpAfter);
    }

    /** Earlier releases read a bare number as milliseconds, and accepted 100 or more. Those numbers keep their meaning. */
    private static void setTime(
            String property, @Nullable Duration time, Environment environment, Consumer<Duration> setter) {
        String text = Binder.get(environment).bind(property, String.class).orElse("");
        if (time != null && time.toSeconds() >= 100 && text.strip().matches("\\+?\\d+")) {
            long number = time.toSeconds();
            LOG.warn("{}={} is read as milliseconds. Write {}ms or {}s", property, number, number, number);
            set(property, Duration.ofMillis(number), setter);
        } else {
            set(property, time, setter);
        }
    }

    private static <T> void set(String property, @Nullable T value, Consumer<T> setter) {
        if (value == null) {
            return;
        }
        Matcher variable = UNRESOLVED.matcher(value.toString());
        if (variable.find()) {
            throw new InvalidConfigurationPropertyValueException(property, value, variable.group(1) + " is not set");
        }
        try {
            setter.accept(value);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationPropertyValueException(property, value, e.getMessage());
        }
    }
}
