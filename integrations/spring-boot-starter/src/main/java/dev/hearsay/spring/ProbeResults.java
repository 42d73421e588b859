package dev.hearsay.spring;

import java.util.function.UnaryOperator;
import org.aopalliance.intercept.MethodInterceptor;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroup;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.boot.health.actuate.endpoint.StatusAggregator;
import org.springframework.boot.health.contributor.Status;

/**
 * Hears when the readiness group is down for any caller, so that an instance does not keep its entities after a probe has got
 * a 503. Boot has no event for that. Thread-safe.
 */
final class ProbeResults implements BeanPostProcessor {
    private volatile Runnable onDown = () -> {};

    void onDown(Runnable action) {
        onDown = action;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        // The application may inject groups of its own by their class, which a proxy does not have.
        if (bean instanceof HealthEndpointGroups groups
                && name.equals(ReadinessGroup.GROUPS)
                && bean.getClass().getName().startsWith("org.springframework.boot.")) {
            return after(
                    groups,
                    "get",
                    group ->
                            group.equals(groups.get(ReadinessGroup.NAME)) ? watch((HealthEndpointGroup) group) : group);
        }
        return bean;
    }

    private Object watch(HealthEndpointGroup group) {
        StatusAggregator watched = statuses -> {
            Status status = group.getStatusAggregator().getAggregateStatus(statuses);
            if (!ReadinessGroup.passes(group, status)) {
                onDown.run();
            }
            return status;
        };
        return after(group, "getStatusAggregator", _ -> watched);
    }

    /** Returns a proxy with all interfaces of the target, which passes the results of the methods with that name through the function. */
    private static Object after(Object target, String method, UnaryOperator<Object> function) {
        ProxyFactory proxy = new ProxyFactory(target);
        proxy.addAdvice((MethodInterceptor) call -> {
            Object result = call.proceed();
            return result != null && call.getMethod().getName().equals(method) ? function.apply(result) : result;
        });
        return proxy.getProxy(target.getClass().getClassLoader());
    }
}
