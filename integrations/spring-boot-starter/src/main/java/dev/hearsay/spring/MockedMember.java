package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.internal.RealMember;
import java.lang.reflect.Method;
import org.springframework.util.ClassUtils;

/** The member of a test whose {@link Cluster} bean is a mock. Spring closes it after the beans that use it. */
record MockedMember(Cluster cluster) implements RealMember, AutoCloseable {
    private static final String MOCKITO = "org.mockito.Mockito";

    /** Asks Mockito, which the starter does not depend on. A spy is a real member. */
    static boolean isMock(Cluster bean) {
        ClassLoader loader = bean.getClass().getClassLoader();
        if (!ClassUtils.isPresent(MOCKITO, loader)) {
            return false;
        }
        try {
            Method inspect = ClassUtils.forName(MOCKITO, loader).getMethod("mockingDetails", Object.class);
            Object details = inspect.invoke(null, bean);
            Class<?> type = inspect.getReturnType();
            return (boolean) type.getMethod("isMock").invoke(details)
                    && !(boolean) type.getMethod("isSpy").invoke(details);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot ask Mockito whether the Cluster bean is a mock", e);
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
