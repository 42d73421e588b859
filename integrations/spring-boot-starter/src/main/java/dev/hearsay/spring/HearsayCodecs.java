package dev.hearsay.spring;

import static java.util.Objects.requireNonNull;

import dev.hearsay.api.Codec;
import dev.hearsay.api.message.RequestType;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.core.ResolvableType;

/**
 * The codecs of {@link HearsayListener} methods, as a bean for those who send to them. Thread-safe. Keep what it returns in a field.
 *
 * <p>{@code String} is UTF-8, and {@code byte[]} stays as it is. Any other type has its {@link Codec} bean, or else is JSON from the
 * application's Jackson mapper. Two versions meet in a deploy, so unknown fields are ignored. Missing fields get their defaults, unless
 * the application has set the mapper to refuse them.
 */
public final class HearsayCodecs {
    private final ConfigurableListableBeanFactory beans;

    HearsayCodecs(ConfigurableListableBeanFactory beans) {
        this.beans = beans;
    }

    /**
     * Returns the codec of a class.
     *
     * @throws IllegalStateException if there is none
     */
    public <T> Codec<T> of(Class<T> type) {
        return of(ResolvableType.forClass(requireNonNull(type, "type is null")));
    }

    /**
     * Returns the codec of a generic type, such as {@code List<Order>} or {@code Optional<Price>}.
     *
     * @throws IllegalStateException if there is none
     */
    public <T> Codec<T> of(ParameterizedTypeReference<T> type) {
        return of(ResolvableType.forType(requireNonNull(type, "type is null")));
    }

    @SuppressWarnings("unchecked") // The codec is chosen by the type of the values that it gets.
    <T> Codec<T> of(ResolvableType type) {
        return (Codec<T>) find(type);
    }

    /**
     * Returns the type of a request to a listener that takes {@code Request<Q>} and replies with {@code R}.
     *
     * @throws IllegalStateException if a class has no codec
     */
    public <Q, R> RequestType<Q, R> request(String name, Class<Q> payload, Class<R> reply) {
        return RequestType.of(name, of(payload), of(reply));
    }

    private Object find(ResolvableType type) {
        Class<?> raw = type.toClass();
        if (raw == byte[].class) {
            return Codec.BYTES;
        } else if (raw == String.class) {
            return Codec.TEXT;
        } else if (raw == Object.class) {
            throw new IllegalStateException("the type of the payload is missing, as in TopicMessage<String>");
        }
        ResolvableType codec = ResolvableType.forClassWithGenerics(Codec.class, type);
        // The method that defines a codec's bean may be the caller.
        boolean defining = Stream.of(beans.getBeanNamesForType(codec)).anyMatch(beans::isCurrentlyInCreation);
        Object own = defining ? null : beans.getBeanProvider(codec).getIfAvailable();
        return own != null ? own : LenientJson.codec(beans, type);
    }
}
