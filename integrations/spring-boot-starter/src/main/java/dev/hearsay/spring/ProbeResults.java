package dev.hearsay.spring;

import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.ClassUtils;

/**
 * Hears when the readiness group is down for any caller, so that an instance does not keep its entities after a probe has got
 * a 503. Boot has no event for that, and its types differ between versions 3 and 4. Thread-safe.
 */
final class ProbeResults implements BeanPostProcessor {
    private volatile Runnable onDown = () -> {};

    void onDown(Runnable action) {
        onDown = action;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // The application may inject groups of its own by their class, which a proxy does not have.
        boolean groups = name.equals(ReadinessGroup.GROUPS)
                && bean.getClass().getName().startsWith("org.springframework.boot.")
                && Arrays.stream(ClassUtils.getAllInterfaces(bean))
                        .anyMatch(type -> type.getSimpleName().equals("HealthEndpointGroups"));
        return groups
                ? after(bean, "get", group -> group.equals(ReadinessGroup.among(bean)) ? watch(group) : group)
                : bean;
    }

    private Object watch(Object group) {
        return after(
                group,
                "getStatusAggregator",
                aggregator -> after(aggregator, "getAggregateStatus", status -> {
                    if (!ReadinessGroup.passes(group, status)) {
                        onDown.run();
                    }
                    return status;
                }));
    }

    /** Returns a proxy that passes the results of the methods with that name through the function. */
    private static Object after(Object target, String method, UnaryOperator<Object> function) {
        ProxyFactory proxy = new ProxyFactory(target);
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result != null && call.getMethod().getName().equals(method) ? function.apply(result) : result;
        });
        return proxy.getProxy(target.getClass().getClassLoader());
    }
}
