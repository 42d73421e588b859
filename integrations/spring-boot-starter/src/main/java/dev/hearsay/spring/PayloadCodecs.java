package dev.hearsay.spring;

import dev.hearsay.api.Codec;
import java.util.List;
import org.springframework.context.ApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/** Finds the codec for the payload or reply of a {@link HearsayListener}. */
final class PayloadCodecs {
    private static final List<String> MAPPERS =
            List.of("tools.jackson.databind.json.JsonMapper", "com.fasterxml.jackson.databind.ObjectMapper");

    private final ApplicationContext context;

    PayloadCodecs(ApplicationContext context) {
        this.context = context;
    }

    /** Throws {@link IllegalStateException} if there is none. */
    @SuppressWarnings("unchecked") // The codec is chosen by the type of the values that it gets.
    Codec<Object> of(ResolvableType type) {
        return (Codec<Object>) find(type);
    }

    private Object find(ResolvableType type) {
        Class<?> raw = type.resolve(Object.class);
        if (raw == byte[].class) {
            return Codec.BYTES;
        } else if (raw == String.class) {
            return Codec.TEXT;
        } else if (raw == Object.class) {
            throw new IllegalStateException("the type of the payload is missing, as in TopicMessage<String>");
        }
        Object own = context.getBeanProvider(ResolvableType.forClassWithGenerics(Codec.class, type))
                .getIfAvailable();
        if (own != null) {
            return own;
        }
        for (String name : MAPPERS) {
            if (ClassUtils.isPresent(name, context.getClassLoader())) {
                Object mapper = context.getBeanProvider(ClassUtils.resolveClassName(name, context.getClassLoader()))
                        .getIfUnique();
                if (mapper != null) {
                    return Codec.json(mapper, type.getType());
                }
            }
        }
        throw new IllegalStateException("define a bean of type Codec<" + type + ">, or a Jackson mapper");
    }
}
