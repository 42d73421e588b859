package dev.hearsay.cache.spring;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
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

    /** By the session's holder, which an asynchronous request takes from thread to thread. */
    private static final Cache<Object, Moment> OPENED =
            Caffeine.newBuilder().weakKeys().executor(Runnable::run).build();

    private final Supplier<@Nullable HearsayCacheManager> manager;

    OpenSessions(ObjectProvider<HearsayCacheManager> managers) {
        this.manager = SingletonSupplier.of(managers::getIfUnique);
    }

    /** Returns when this thread's session was opened; null if it has none. */
    static @Nullable Moment opened(ClusterCaches caches) {
        for (Object holder : HibernateSessions.holders()) {
            Moment opened = OPENED.getIfPresent(holder);
            if (opened != null && opened.isOf(caches)) {
                return opened;
            }
        }
        return null;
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
        Object result = call.proceed();
        HearsayCacheManager found = call.getMethod().getName().equals("preHandle") ? manager.get() : null;
        if (found != null) {
            // A request that is forwarded or dispatched again goes on in its session.
            Moment earlier = opened(found.caches());
            Moment opened = earlier == null ? Moment.now(found.caches()) : earlier;
            HibernateSessions.holders().forEach(holder -> OPENED.put(holder, opened));
        }
        return result;
    }
}
