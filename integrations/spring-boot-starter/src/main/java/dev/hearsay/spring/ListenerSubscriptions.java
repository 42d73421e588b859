package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.RealMember;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.util.ClassUtils;

/**
 * Subscribes the {@link HearsayListener} methods of all beans, including lazy ones. It subscribes as soon as the
 * {@link Cluster} bean exists, by the declared types of the beans, and once more at the start, when their classes are known.
 * A lazy bean whose declared type hides its listeners is subscribed when it is created.
 */
final class ListenerSubscriptions extends LifecycleStep implements BeanPostProcessor {
    private static final Logger log = LoggerFactory.getLogger(ListenerSubscriptions.class);
    private static final Set<String> WEB_SCOPES = Set.of("request", "session", "websocket");

    /** An overriding method is the same listener. */
    private record Key(String bean, String method, List<Class<?>> parameters) {}

    private final ConfigurableApplicationContext context;
    private final Map<Key, ListenerMethod> listeners = new ConcurrentHashMap<>();
    private final Map<Class<?>, Map<Method, HearsayListener>> methodsByType = new ConcurrentHashMap<>();

    /** Whether the listeners of all declared types have subscribed, so that any further one is late. */
    private volatile boolean declaredTypesListen;

    private volatile boolean refreshed;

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
            declaredTypesListen = true;
        } else if (isRunning() && isSingletonWithListeners(bean, name)) {
            subscribe(
                    context.getBean(RealMember.class).cluster(),
                    new String[] {name},
                    any -> AopUtils.getTargetClass(bean));
            startListeners(name, bean);
        }
        return bean;
    }

    private boolean isSingletonWithListeners(Object bean, String name) {
        return !(bean instanceof FactoryBean)
                && context.containsBeanDefinition(name)
                && context.getBeanFactory().getMergedBeanDefinition(name).isSingleton()
                && !annotated(AopUtils.getTargetClass(bean)).isEmpty();
    }

    /** Creates no bean, because the node's bean is not finished. */
    private @Nullable Class<?> declaredType(String bean) {
        Class<?> type = context.getType(bean, false);
        return type == null ? null : ClassUtils.getUserClass(type);
    }

    @Override
    void onStart() {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        Map<String, Object> found = new LinkedHashMap<>();
        int known;
        // Creating a lazy bean shows its class, and those of the beans that it needs.
        do {
            known = found.size();
            subscribe(
                    context.getBean(RealMember.class).cluster(),
                    context.getBeanNamesForType(Object.class),
                    bean -> AutoProxyUtils.determineTargetClass(beans, bean));
            listeners.keySet().forEach(key -> found.computeIfAbsent(key.bean(), this::beanOutsideRequests));
        } while (found.size() > known);
        methodsByType.clear();
        found.forEach(this::startListeners);
    }

    private Object beanOutsideRequests(String name) {
        String target = ScopedProxyUtils.getTargetBeanName(name);
        String scope = context.containsBeanDefinition(target)
                ? context.getBeanFactory().getBeanDefinition(target).getScope()
                : null;
        if (scope != null && WEB_SCOPES.contains(scope)) {
            throw new IllegalStateException("Bean '" + name + "' has a @HearsayListener, which runs outside the scope '"
                    + scope + "': move it to a singleton");
        }
        return context.getBean(name);
    }

    private void startListeners(String name, Object bean) {
        List<ListenerMethod> methods = listeners.entrySet().stream()
                .filter(each ->
                        each.getKey().bean().equals(name) && !each.getValue().isBound())
                .map(Map.Entry::getValue)
                .toList();
        for (ListenerMethod method : methods) {
            method.bind(
                    bean,
                    methods,
                    context.getBean(HearsayCodecs.class),
                    context.getBeanProvider(ObservationRegistry.class).getIfUnique(() -> ObservationRegistry.NOOP));
        }
        // Requests and queries are calls, which pass the first of the two gates.
        methods.stream().filter(method -> refreshed || method.answers()).forEach(ListenerMethod::start);
    }

    boolean isEmpty() {
        return listeners.isEmpty();
    }

    /** Gives the other methods their events; see {@link StartGates}. */
    void onRefreshed() {
        refreshed = true;
        listeners.values().stream().filter(ListenerMethod::isBound).forEach(ListenerMethod::start);
    }

    private void subscribe(Cluster cluster, String[] beans, Function<String, @Nullable Class<?>> types) {
        for (String bean : beans) {
            Class<?> type = types.apply(bean);
            if (type != null && !ScopedProxyUtils.isScopedTarget(bean)) {
                int known = listeners.size();
                methodsByType
                        .computeIfAbsent(type, ListenerSubscriptions::annotated)
                        .forEach((method, annotation) -> listeners.computeIfAbsent(
                                new Key(bean, method.getName(), List.of(method.getParameterTypes())),
                                key -> subscribe(cluster, method, annotation)));
                if (declaredTypesListen && listeners.size() > known) {
                    log.warn(
                            "Bean '{}' listens only from now on, and may have missed events, because its declared type"
                                    + " hides its @HearsayListener. Declare the concrete class, {}",
                            bean,
                            ClassUtils.getUserClass(type).getName());
                }
            }
        }
    }

    private static Map<Method, HearsayListener> annotated(Class<?> type) {
        try {
            return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<HearsayListener>)
                    method -> AnnotatedElementUtils.findMergedAnnotation(method, HearsayListener.class));
        } catch (IllegalStateException missingClass) {
            // A library's bean may mention an optional dependency.
            if (declaresListener(type)) {
                throw new IllegalStateException(
                        type + " has a @HearsayListener, but one of its methods needs a missing class", missingClass);
            }
            return Map.of();
        }
    }

    /** Reads the class file, which needs none of the classes that it mentions. */
    private static boolean declaresListener(Class<?> type) {
        try {
            return new SimpleMetadataReaderFactory(type.getClassLoader())
                    .getMetadataReader(ClassUtils.getUserClass(type).getName())
                    .getAnnotationMetadata()
                    .hasAnnotatedMethods(HearsayListener.class.getName());
        } catch (IOException generatedClass) {
            return false;
        }
    }

    private ListenerMethod subscribe(Cluster cluster, Method method, HearsayListener annotation) {
        List<String> names = Stream.of(annotation.value())
                .map(context.getEnvironment()::resolveRequiredPlaceholders)
                .distinct()
                .toList();
        ListenerMethod listener = new ListenerMethod(method, names);
        listener.subscribe(cluster);
        return listener;
    }

    @Override
    void onStop() {
        listeners.values().forEach(ListenerMethod::close);
        listeners.clear();
        declaredTypesListen = false;
    }
}
