package dev.hearsay.cache.spring;

import java.lang.reflect.InvocationTargetException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ClassUtils;

/** Refuses a JPA provider whose sessions {@link HibernateSessions} cannot check. It uses reflection, as that class does. */
final class JpaProviders {
    static final String SETTING = "hearsay.cache.allow-unchecked-jpa";

    private static final String FACTORY = "jakarta.persistence.EntityManagerFactory";
    private static final ClassLoader LOADER = JpaProviders.class.getClassLoader();

    private JpaProviders() {}

    /** Throws {@link IllegalStateException} if a bean is the factory of such a provider. */
    static void check(BeanFactory beans) {
        if (!ClassUtils.isPresent(FACTORY, LOADER)) {
            return;
        }
        Class<?> type = ClassUtils.resolveClassName(FACTORY, LOADER);
        for (Object factory : beans.getBeanProvider(type)) {
            if (!HibernateSessions.areReadable() || !isHibernate(type, factory)) {
                throw new IllegalStateException("The cache can look for unsaved changes only in the sessions of"
                        + " Hibernate 6 and 7. With this JPA provider, a row that is changed but never saved could stay"
                        + " in the cache. If your code never does that, set " + SETTING + "=true");
            }
        }
    }

    private static boolean isHibernate(Class<?> type, Object factory) {
        Class<?> hibernate = ClassUtils.resolveClassName("org.hibernate.SessionFactory", LOADER);
        try {
            // Unwrapping waits for a bootstrap in the background, so only a wrapper is asked.
            if (!hibernate.isInstance(factory)) {
                type.getMethod("unwrap", Class.class).invoke(factory, hibernate);
            }
            return true;
        } catch (InvocationTargetException otherProvider) {
            return false;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + FACTORY + ".unwrap", e);
        }
    }
}
