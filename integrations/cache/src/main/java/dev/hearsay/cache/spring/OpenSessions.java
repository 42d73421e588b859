package dev.hearsay.cache.spring;

import dev.hearsay.cache.ClusterCaches;
import dev.hearsay.cache.Moment;
import java.util.function.Supplier;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.util.function.SingletonSupplier;

/**
 * Notes when {@code spring.jpa.open-in-view} opens a web request's session. The session keeps each row as it first read it,
 * so whatever the request loads into a cache may be as old as the session, like a transaction's snapshot.
 */
final class OpenSessions implements BeanPostProcessor {
    private static final String OPENER = "org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor";
    private static final ThreadLocal<@Nullable Session> CURRENT = new ThreadLocal<>();

    /** A forwarded request goes on in the outer one's session. */
    private record Session(Moment opened, @Nullable Session outer) {}

    private final Supplier<@Nullable HearsayCacheManager> manager;

    OpenSessions(ObjectProvider<HearsayCacheManager> managers) {
        this.manager = SingletonSupplier.of(managers::getIfUnique);
    }

    /** Returns when this thread's session was opened; null if it has none. */
    static @Nullable Moment opened(ClusterCaches caches) {
        Session session = CURRENT.get();
        return session != null && session.opened().isOf(caches) ? session.opened() : null;
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (!bean.getClass().getName().equals(OPENER)) {
            return bean;
        }
        ProxyFactory proxy = new ProxyFactory(bean);
        proxy.setProxyTargetClass(true);
        proxy.addAdvice((MethodInterceptor) this::follow);
        return proxy.getProxy(bean.getClass().getClassLoader());
    }

    private @Nullable Object follow(MethodInvocation call) throws Throwable {
        Session session = CURRENT.get();
        String method = call.getMethod().getName();
        if (session != null && (method.equals("afterCompletion") || method.equals("afterConcurrentHandlingStarted"))) {
            CURRENT.set(session.outer());
        }
        Object result = call.proceed();
        HearsayCacheManager found = method.equals("preHandle") ? manager.get() : null;
        if (found != null) {
            CURRENT.set(new Session(session == null ? Moment.now(found.caches()) : session.opened(), session));
        }
        return result;
    }
}
