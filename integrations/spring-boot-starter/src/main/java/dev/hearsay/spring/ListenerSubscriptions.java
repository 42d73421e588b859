package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

/**
 * Subscribes the {@link HearsayListener} methods of all beans, including lazy ones. It subscribes as soon as the
 * {@link Cluster} bean exists, by the declared types of the beans, and once more at the start, when all types are known.
 */
final class ListenerSubscriptions extends LifecycleStep implements BeanPostProcessor {
    /** An overriding method is the same listener. */
    private record Key(String bean, String method, List<Class<?>> parameters) {}

    private final ConfigurableApplicationContext context;
    private final Map<Key, ListenerMethod> listeners = new LinkedHashMap<>();
    private final Map<Class<?>, Map<Method, HearsayListener>> methodsByType = new HashMap<>();

    ListenerSubscriptions(ConfigurableApplicationContext context) {
        super(LISTEN);
        this.context = context;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Cluster cluster
                && List.of(context.getBeanNamesForType(Cluster.class, true, false))
                        .equals(List.of(name))) {
            subscribe(cluster, context.getBeanNamesForType(Object.class, true, false), this::declaredType);
        }
        return bean;
    }

    /** Creates no bean, because the node's bean is not finished. */
    private @Nullable Class<?> declaredType(String bean) {
        Class<?> type = context.getType(bean, false);
        return type == null ? null : ClassUtils.getUserClass(type);
    }

    @Override
    void onStart() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        subscribe(
                context.getBean(Cluster.class),
                context.getBeanNamesForType(Object.class),
                bean -> AutoProxyUtils.determineTargetClass(beans, bean));
        methodsByType.clear();
        PayloadCodecs codecs = new PayloadCodecs(context);
        listeners.forEach((key, listener) -> listener.start(context.getBean(key.bean()), codecs));
    }

    private void subscribe(Cluster cluster, String[] beans, Function<String, @Nullable Class<?>> types) {
        for (String bean : beans) {
            Class<?> type = types.apply(bean);
            if (type != null
                    && !ScopedProxyUtils.isScopedTarget(bean)
                    && !type.getName().startsWith("org.springframework.")) {
                methodsByType
                        .computeIfAbsent(type, ListenerSubscriptions::annotated)
                        .forEach((method, annotation) -> listeners.computeIfAbsent(
                                new Key(bean, method.getName(), List.of(method.getParameterTypes())),
                                key -> subscribe(cluster, method, annotation)));
            }
        }
    }

    private static Map<Method, HearsayListener> annotated(Class<?> type) {
        try {
            return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<HearsayListener>)
                    method -> AnnotatedElementUtils.findMergedAnnotation(method, HearsayListener.class));
        } catch (IllegalStateException missingClass) {
            // A library's bean may mention an optional dependency. Spring skips it for @EventListener, too.
            return Map.of();
        }
    }

    private ListenerMethod subscribe(Cluster cluster, Method method, HearsayListener annotation) {
        List<String> names = Stream.of(annotation.value())
                .map(context.getEnvironment()::resolveRequiredPlaceholders)
                .toList();
        ListenerMethod listener = new ListenerMethod(method, names);
        listener.subscribe(cluster);
        return listener;
    }

    @Override
    void onStop() {
        listeners.values().forEach(ListenerMethod::close);
        listeners.clear();
    }
}
