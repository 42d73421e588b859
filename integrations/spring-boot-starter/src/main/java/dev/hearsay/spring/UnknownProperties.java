package dev.hearsay.spring;

import dev.hearsay.node.text.MistypedVariables;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.util.ClassUtils;

/** Refuses misspelt properties, and warns of misspelt variables. Boot's {@code ignoreUnknownFields} cannot exempt the cache's prefix, and prints values. */
final class UnknownProperties {
    private static final Logger log = LoggerFactory.getLogger(UnknownProperties.class);
    private static final ConfigurationPropertyName PREFIX = ConfigurationPropertyName.of("hearsay");
    private static final String CACHE_PROPERTIES = "dev.hearsay.cache.spring.CacheProperties";

    private final Map<ConfigurationPropertyName, Class<?>> known = new TreeMap<>();

    UnknownProperties() {
        known.put(PREFIX.append("cache"), Map.class);
        collect(PREFIX, HearsayProperties.class);
    }

    private void collect(ConfigurationPropertyName prefix, Class<?> type) {
        for (RecordComponent component : type.getRecordComponents()) {
            ConfigurationPropertyName name = prefix.append(DataObjectPropertyName.toDashedForm(component.getName()));
            if (component.getType().isRecord()) {
                collect(name, component.getType());
            } else {
                known.put(name, component.getType());
            }
        }
    }

    void check(Environment environment) {
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (source.getUnderlyingSource() instanceof SystemEnvironmentPropertySource variables) {
                warnings(variables.getPropertyNames()).forEach(log::warn);
            } else if (source instanceof IterableConfigurationPropertySource names) {
                names.stream()
                        .filter(PREFIX::isAncestorOf)
                        .filter(name -> !isKnown(name))
                        .forEach(this::refuse);
            }
        }
    }

    /** The cache refuses its own unknown properties, but Boot exempts variables from that. */
    static List<String> warnings(String... variables) {
        UnknownProperties all = new UnknownProperties();
        if (ClassUtils.isPresent(CACHE_PROPERTIES, null)) {
            all.known.remove(PREFIX.append("cache"));
            all.collect(PREFIX.append("cache"), ClassUtils.resolveClassName(CACHE_PROPERTIES, null));
        }
        return all.mistyped(variables);
    }

    private List<String> mistyped(String[] variables) {
        List<String> settings = known.keySet().stream()
                .map(name -> variable(name.toString()) + (known.get(name) == Map.class ? "_" : ""))
                .toList();
        List<String> unread = Stream.of(variables)
                .filter(name -> variable(name).startsWith("HEARSAY_") && !isRead(variable(name)))
                .toList();
        return MistypedVariables.warnings(unread, settings);
    }

    /** Boot reads {@code join-timeout} from {@code JOINTIMEOUT} and from {@code JOIN_TIMEOUT}, and a list also from {@code SEEDS_0}. */
    private boolean isRead(String variable) {
        return known.entrySet().stream().anyMatch(each -> {
            String keys = each.getValue() == Map.class ? "(_.*)?" : each.getValue() == List.class ? "(_\\d+_?)?" : "";
            return variable.matches(variable(each.getKey().toString().replace("-", "-?")) + keys);
        });
    }

    private static String variable(String property) {
        return property.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_");
    }

    private void refuse(ConfigurationPropertyName name) {
        if (System.getProperty(name.toString()) == null) {
            throw new InvalidPropertyException(
                    name.toString(), "there is no such property. Use one of " + known.keySet());
        }
        // It may be meant for the simulator's tests in the same JVM.
        log.warn("The system property {} has no effect on this application", name);
    }

    private boolean isKnown(ConfigurationPropertyName name) {
        return known.containsKey(name)
                || (known.get(name.getParent()) == List.class && name.isNumericIndex(name.getNumberOfElements() - 1))
                || known.entrySet().stream()
                        .anyMatch(each ->
                                each.getValue() == Map.class && each.getKey().isAncestorOf(name));
    }
}
