package dev.hearsay.cache;

import static java.util.Objects.requireNonNull;

import dev.hearsay.wire.Sha256;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Currency;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives equal keys the same 64 bits in every JVM: the start of a SHA-256 of their content. Unequal keys may share a
 * digest, so types are left out, and renaming a record does not change it. Instances of different releases must agree
 * on this function.
 *
 * <p>A key with a part whose identity in another JVM is unknown gets {@link Invalidation#ALL_KEYS}.
 */
final class KeyDigest {
    private static final Logger LOG = LoggerFactory.getLogger(KeyDigest.class);
    private static final int MAX_DEPTH = 32;

    /** Their {@code toString} is specified, and equal for equal values. */
    private static final List<Class<?>> TEXTUAL = List.of(
            String.class,
            Long.class,
            Integer.class,
            UUID.class,
            Short.class,
            Byte.class,
            Boolean.class,
            Character.class,
            BigInteger.class,
            BigDecimal.class,
            Charset.class,
            Locale.class,
            Currency.class,
            Instant.class,
            Duration.class,
            Period.class,
            LocalDate.class,
            LocalTime.class,
            LocalDateTime.class,
            OffsetTime.class,
            OffsetDateTime.class,
            ZonedDateTime.class,
            ZoneId.class,
            Year.class,
            YearMonth.class,
            MonthDay.class);

    private final Map<Class<?>, Function<Object, ?>> identities;
    /** The names of the types that the log has mentioned. */
    private final Set<String> unknown = ConcurrentHashMap.newKeySet();

    KeyDigest(Map<Class<?>, Function<Object, ?>> identities) {
        this.identities = new LinkedHashMap<>(identities);
    }

    long of(Object key) {
        if (requireNonNull(key, "key is null").getClass().isArray()) {
            throw new IllegalArgumentException("an array cannot be a cache key, as it equals only itself: use a List");
        }
        return of(key, 0);
    }

    private long of(@Nullable Object part, int depth) {
        if (part == null) {
            return 1;
        }
        if (depth > MAX_DEPTH) {
            throw new IllegalArgumentException("a cache key is nested more than " + MAX_DEPTH + " deep");
        }
        for (Map.Entry<Class<?>, Function<Object, ?>> identity : identities.entrySet()) {
            if (identity.getKey().isInstance(part)) {
                return of(identity.getValue().apply(part), depth + 1);
            }
        }
        String text = text(part);
        if (text != null) {
            return sha256(text.getBytes(StandardCharsets.UTF_8));
        }
        if (part instanceof byte[] bytes) {
            return sha256(bytes);
        }
        Stream<?> children = children(part);
        if (children == null) {
            return unknown(part.getClass());
        }
        long[] digests = children.mapToLong(child -> of(child, depth + 1)).toArray();
        if (Arrays.stream(digests).anyMatch(digest -> digest == Invalidation.ALL_KEYS)) {
            return Invalidation.ALL_KEYS;
        }
        if (part instanceof Set || part instanceof Map) {
            Arrays.sort(digests);
        }
        ByteBuffer all = ByteBuffer.allocate(digests.length * Long.BYTES);
        all.asLongBuffer().put(digests);
        return sha256(all.array());
    }

    @SuppressWarnings("JavaUtilDate") // Applications have such keys.
    private static @Nullable String text(Object part) {
        if (TEXTUAL.stream().anyMatch(type -> type.isInstance(part))) {
            return part.toString();
        } else if (part instanceof Enum<?> constant) {
            return constant.name();
        } else if (part instanceof Double || part instanceof Float) {
            // The decimal form differs between JDKs.
            return Double.toHexString(((Number) part).doubleValue());
        } else if (part instanceof Date date) {
            return Long.toString(date.getTime());
        } else if (part instanceof Class<?> type) {
            return type.getName();
        } else if (part instanceof URI uri) {
            // Equal ones may differ in case, and in zeros before the port.
            return uri.toString().toLowerCase(Locale.ROOT).replaceAll(":0+", ":");
        } else if (part instanceof Path) {
            return part.toString().toLowerCase(Locale.ROOT);
        }
        return null;
    }

    private long unknown(Class<?> type) {
        if (unknown.add(type.getName())) {
            LOG.info(
                    "Evicting a key with a {} clears its whole cache on the other instances. To evict only the key, call"
                            + " ClusterCaches.Builder.keyType, in Spring from a HearsayCacheCustomizer bean",
                    type.getName());
        }
        return Invalidation.ALL_KEYS;
    }

    /** Returns null if the parts that decide equality are unknown. */
    private static @Nullable Stream<?> children(Object part) {
        if (part instanceof List || part instanceof Set) {
            return ((Collection<?>) part).stream();
        } else if (part instanceof Map<?, ?> map) {
            return map.entrySet().stream().map(entry -> Arrays.asList(entry.getKey(), entry.getValue()));
        } else if (part instanceof Optional<?> optional) {
            return optional.stream();
        } else if (part.getClass().isArray()) {
            return IntStream.range(0, Array.getLength(part)).mapToObj(i -> Array.get(part, i));
        } else if (part instanceof Record) {
            return components(part);
        }
        return null;
    }

    private static @Nullable Stream<?> components(Object part) {
        Class<?> type = part.getClass();
        try {
            // The compiler's equals is final. Another one may ignore components.
            if (!Modifier.isFinal(type.getMethod("equals", Object.class).getModifiers())) {
                return null;
            }
            List<Object> values = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                Method accessor = component.getAccessor();
                accessor.trySetAccessible();
                values.add(accessor.invoke(part));
            }
            return values.stream();
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    private static long sha256(byte[] bytes) {
        return ByteBuffer.wrap(Sha256.of(bytes)).getLong();
    }
}
