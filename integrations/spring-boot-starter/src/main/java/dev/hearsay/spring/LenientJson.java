package dev.hearsay.spring;

import dev.hearsay.api.Codec;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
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

/** Makes JSON codecs from the application's mapper, without changing it. Boot offers Jackson 2 and 3, so it calls both by reflection. */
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

    /** Throws {@link IllegalStateException} if there is no mapper, or the type is not data. */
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
        Type resolved = withoutVariables(type).getType();
        try {
            Object reader = lenientReader(
                    mapper,
                    resolved,
                    beans.getBean(ConfigurableApplicationContext.ENVIRONMENT_BEAN_NAME, Environment.class));
            Method read = reader.getClass().getMethod("readValue", byte[].class);
            boolean optional = type.toClass() == Optional.class;
            return Codec.of(
                    Codec.json(mapper, resolved)::encode,
                    bytes -> optional && bytes.length == 0 ? Optional.empty() : read(read, reader, bytes));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Jackson cannot map " + type, e);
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

    /** Returns a reader that ignores unknown fields, and accepts missing ones unless the application has chosen otherwise. */
    private static Object lenientReader(Object mapper, Type type, Environment environment)
            throws ReflectiveOperationException {
        Method construct = mapper.getClass().getMethod("constructType", Type.class);
        Class<?> javaType = construct.getReturnType();
        Class<?> features =
                ClassUtils.forName(javaType.getPackageName() + ".DeserializationFeature", javaType.getClassLoader());
        Object reader =
                mapper.getClass().getMethod("readerFor", javaType).invoke(mapper, construct.invoke(mapper, type));
        Method without = reader.getClass().getMethod("without", features);
        reader = without.invoke(
                reader, features.getField("FAIL_ON_UNKNOWN_PROPERTIES").get(null));
        // Jackson 3 has this check on by default, so there only the property shows a choice.
        Object primitives = features.getField("FAIL_ON_NULL_FOR_PRIMITIVES").get(null);
        if ((boolean) features.getMethod("enabledByDefault").invoke(primitives)
                && !Binder.get(environment)
                        .bind(NULL_FOR_PRIMITIVES, Boolean.class)
                        .orElse(false)) {
            reader = without.invoke(reader, primitives);
        }
        return reader;
    }

    private static Object read(Method read, Object reader, byte[] bytes) throws Exception {
        try {
            return read.invoke(reader, (Object) bytes);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }
}
