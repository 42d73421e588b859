package dev.hearsay.cache.spring;

import dev.hearsay.cache.ClusterCaches;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/** The properties {@code hearsay.cache.*}. Null leaves the builder's default. */
@ConfigurationProperties(prefix = "hearsay.cache", ignoreUnknownFields = false)
record CacheProperties(
        @DefaultValue("true") boolean enabled,
        @Nullable String group,
        @Nullable String spec,
        @DefaultValue Map<String, String> specs,
        @Nullable Duration maxStaleness,
        @Nullable Duration giveUpAfter) {

    void applyTo(ClusterCaches.Builder builder, @Nullable String application) {
        set("group", group == null ? application : group, builder::group);
        set("spec", spec, builder::spec);
        specs.forEach((cache, own) -> set("specs." + cache, own, text -> builder.spec(cache, text)));
        set("max-staleness", maxStaleness, builder::maxStaleness);
        set("give-up-after", giveUpAfter, builder::giveUpAfter);
    }

    private static <T> void set(String property, @Nullable T value, Consumer<T> setter) {
        if (value == null) {
            return;
        }
        try {
            setter.accept(value);
        } catch (IllegalArgumentException e) {
            throw new InvalidConfigurationPropertyValueException("hearsay.cache." + property, value, e.getMessage());
        }
    }
}
