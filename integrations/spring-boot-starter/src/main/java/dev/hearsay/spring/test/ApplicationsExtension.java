package dev.hearsay.spring.test;

import static java.util.Objects.requireNonNull;

import java.util.List;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs the applications of a {@link HearsayTest}. Nested test classes share those of the enclosing class. */
final class ApplicationsExtension implements BeforeAllCallback, AfterAllCallback, ParameterResolver {
    private static final ExtensionContext.Namespace NAMESPACE =
            ExtensionContext.Namespace.create(ApplicationsExtension.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        AnnotationSupport.findAnnotation(context.getRequiredTestClass(), HearsayTest.class)
                .ifPresent(test -> {
                    if (test.instances() < 0) {
                        throw new IllegalArgumentException(
                                "@HearsayTest has " + test.instances() + " instances: must be 0 or more");
                    }
                    Applications applications = new Applications(test.value(), List.of(test.properties()));
                    context.getStore(NAMESPACE).put(Applications.class, applications);
                    for (int i = 0; i < test.instances(); i++) {
                        applications.start();
                    }
                });
    }

    @Override
    public void afterAll(ExtensionContext context) {
        Applications applications = context.getStore(NAMESPACE).remove(Applications.class, Applications.class);
        if (applications != null) {
            applications.closeAll();
        }
    }

    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
        return parameter.getParameter().getType() == Applications.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
        return requireNonNull(
                context.getStore(NAMESPACE).get(Applications.class), "the applications have not started yet");
    }
}
