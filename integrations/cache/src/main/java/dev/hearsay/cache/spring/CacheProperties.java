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
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindResult;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.core.env.Environment;

/** The properties {@code hearsay.cache.*}, and those of Boot's Caffeine and Redis caches. Null leaves the builder's default. */
@ConfigurationProperties(prefix = "hearsay.cache", ignoreUnknownFields = false)
record CacheProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String group,
        @Nullable String spec,
        @DefaultValue Map<String, String> specs,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration maxStaleness,
        @DurationUnit(ChronoUnit.SECONDS) @Nullable Duration giveUpAfter,
        @DefaultValue("true") boolean confirm,
        @DefaultValue("false") boolean allowUncheckedJpa,

        @DefaultValue("1s") @DurationUnit(ChronoUnit.SECONDS)
        Duration confirmTimeout) {
    private static final String PREFIX = "hearsay.cache.";
    private static final String BOOT_SPEC = "spring.cache.caffeine.spec";
    private static final String REDIS_EXPIRY = "spring.cache.redis.time-to-live";
    private static final Pattern UNRESOLVED = Pattern.compile("\\$\\{([^}]+)}");

    /** Returns the caches that exist from the start. */
    static List<String> names(Environment environment) {
        return Binder.get(environment)
                .bind("spring.cache.cache-names", Bindable.listOf(String.class))
                .orElse(List.of());
    }

    /** Returns the spec of one cache. */
    String specOf(String cache, Environment environment) {
        return withRedisExpiry(specs.getOrDefault(cache, defaultSpec(environment)), environment);
    }

    private String defaultSpec(Environment environment) {
        String given = spec != null ? spec : environment.getProperty(BOOT_SPEC);
        if (given != null) {
            return given;
        }
        return redisExpiry(environment).isBound() ? "maximumSize=10000" : "maximumSize=10000,expireAfterWrite=10m";
    }

    private static BindResult<Duration> redisExpiry(Environment environment) {
        return Binder.get(environment).bind(REDIS_EXPIRY, Duration.class);
    }

    /** Adds the time to live of Boot's Redis caches to a spec that has no expiry. For Redis, zero or less means none. */
    private static String withRedisExpiry(String spec, Environment environment) {
        Duration expiry = redisExpiry(environment).orElse(Duration.ZERO);
        return spec.contains("expireAfter") || expiry.isZero() || expiry.isNegative()
                ? spec
                : spec + ",expireAfterWrite=" + expiry;
    }

    void applyTo(ClusterCaches.Builder builder, Environment environment) {
        set(
                PREFIX + "group",
                group == null ? environment.getProperty("spring.application.name") : group,
                builder::group);
        set(
                spec == null ? BOOT_SPEC : PREFIX + "spec",
                defaultSpec(environment),
                text -> builder.spec(withRedisExpiry(text, environment)));
        specs.forEach((cache, own) ->
                set(PREFIX + "specs." + cache, own, text -> builder.spec(cache, withRedisExpiry(text, environment))));
        set(PREFIX + "confirm-timeout", confirmTimeout, ConfirmationWait::checkTimeout);
        set(PREFIX + "max-staleness", maxStaleness, builder::maxStaleness);
        set(PREFIX + "give-up-after", giveUpAfter, builder::giveUpAfter);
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
