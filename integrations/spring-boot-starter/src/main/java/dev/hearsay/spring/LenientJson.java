package dev.hearsay.spring;

import dev.hearsay.api.Codec;
import dev.hearsay.api.internal.MapperJson;
import java.lang.reflect.TypeVariable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;

/** Makes JSON codecs from the application's mapper, without changing it. Boot offers Jackson 2 and 3. */
final class LenientJson {
    private static final List<String> MAPPERS =
            List.of("tools.jackson.databind.json.JsonMapper", "com.fasterxml.jackson.databind.ObjectMapper");
    private static final String NULL_FOR_PRIMITIVES = "spring.jackson.deserialization.fail-on-null-for-primitives";

    /** Other parts of Spring unwrap these. Jackson would write their getters, and the reader would get a value with empty fields. */
    private static final List<String> WRAPPERS = List.of(
            "java.util.concurrent.Callable",
            "java.util.concurrent.Future",
            "java.util.concurrent.CompletionStage",
            "java.util.concurrent.Flow$Publisher",
            "org.reactivestreams.Publisher",
            "org.springframework.messaging.Message",
            "org.springframework.http.HttpEntity",
            "org.springframework.web.context.request.async.DeferredResult",
            "org.springframework.web.context.request.async.WebAsyncTask");

    private LenientJson() {}

    /** Throws {@link IllegalStateException} if there is no mapper, the type is not data, or its values could not be read back. */
    static Codec<Object> codec(ConfigurableListableBeanFactory beans, ResolvableType type) {
        if (present(beans, WRAPPERS).anyMatch(wrapper -> wrapper.isAssignableFrom(type.toClass()))) {
            throw new IllegalStateException(type + " only wraps a value: use the value's own type");
        }
        Object mapper = present(beans, MAPPERS)
                .map(mapperType -> beans.getBeanProvider(mapperType).getIfUnique())
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("define a bean of type Codec<" + type + ">, or a Jackson mapper"));
        Environment environment =
                beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class);
        try {
            Codec<Object> json = new MapperJson(
                            mapper, withoutVariables(type).getType(), ignoredChecks(beans, mapper, environment))
                    .codec(true);
            return type.toClass() != Optional.class
                    ? json
                    : Codec.of(json::encode, bytes -> bytes.length == 0 ? Optional.empty() : json.decode(bytes));
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(e.getMessage(), e);
        }
    }

    private static Stream<Class<?>> present(ConfigurableListableBeanFactory beans, List<String> names) {
        ClassLoader loader = beans.getBeanClassLoader();
        return names.stream()
                .filter(name -> ClassUtils.isPresent(name, loader))
                .map(name -> ClassUtils.resolveClassName(name, loader));
    }

    /** A listener in a generic base class declares {@code T}, which Jackson would read as a map. */
    private static ResolvableType withoutVariables(ResolvableType type) {
        if (type.hasUnresolvableGenerics()) {
            return type;
        }
        ResolvableType[] arguments =
                Stream.of(type.getGenerics()).map(LenientJson::withoutVariables).toArray(ResolvableType[]::new);
        if (arguments.length > 0) {
            return ResolvableType.forClassWithGenerics(type.toClass(), arguments);
        }
        return type.getType() instanceof TypeVariable ? ResolvableType.forClass(type.toClass()) : type;
    }

    /** The codec ignores unknown fields, and accepts missing ones unless the application has chosen otherwise. */
    private static List<String> ignoredChecks(
            ConfigurableListableBeanFactory beans, Object mapper, Environment environment) {
        // Jackson 3 has the second check on by default, so there only the property shows a choice.
        return present(beans, MAPPERS.subList(0, 1)).anyMatch(jackson3 -> jackson3.isInstance(mapper))
                        && !Binder.get(environment)
                                .bind(NULL_FOR_PRIMITIVES, Boolean.class)
                                .orElse(false)
                ? List.of("FAIL_ON_UNKNOWN_PROPERTIES", "FAIL_ON_NULL_FOR_PRIMITIVES")
                : List.of("FAIL_ON_UNKNOWN_PROPERTIES");
    }
}
