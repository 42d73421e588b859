package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Subscribes the {@link HearsayListener} methods of all beans, including lazy ones. */
final class ListenerSubscriptions extends LifecycleStep {
    private final Cluster cluster;
    private final ConfigurableApplicationContext context;
    private final List<Cluster.Subscription> subscriptions = new CopyOnWriteArrayList<>();

    ListenerSubscriptions(Cluster cluster, ConfigurableApplicationContext context) {
        super(LISTEN);
        this.cluster = cluster;
        this.context = context;
    }

    @Override
    void onStart() {
        for (String bean : context.getBeanNamesForType(Object.class)) {
            Class<?> type = AutoProxyUtils.determineTargetClass(context.getBeanFactory(), bean);
            if (type != null
                    && !ScopedProxyUtils.isScopedTarget(bean)
                    && !type.getName().startsWith("org.springframework.")) {
                annotated(type).forEach((method, annotation) -> subscribe(bean, method, annotation));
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

    private void subscribe(String bean, Method method, HearsayListener annotation) {
        List<String> names = Stream.of(annotation.value())
                .map(context.getEnvironment()::resolveRequiredPlaceholders)
                .toList();
        subscriptions.add(new ListenerMethod(context.getBean(bean), method, names).subscribe(cluster));
    }

    @Override
    void onStop() {
        subscriptions.forEach(Cluster.Subscription::close);
        subscriptions.clear();
    }
}
