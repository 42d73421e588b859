package dev.hearsay.spring;

import dev.hearsay.spring.join.TestIsolation;
import java.util.List;
import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextConfigurationAttributes;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.ContextCustomizerFactory;
import org.springframework.test.context.MergedContextConfiguration;

/** Tells the contexts of Spring's test framework from those of an application. */
final class TestContexts {
    private static final String MARK = "hearsayTestContext";

    private TestContexts() {}

    static boolean isTest(ConfigurableEnvironment environment) {
        return environment.getPropertySources().contains(MARK);
    }

    /** Loaded by spring-test alone. All instances are equal, so that contexts stay cached. */
    record Marker() implements ContextCustomizerFactory, ContextCustomizer {
        @Override
        public ContextCustomizer createContextCustomizer(
                Class<?> test, List<ContextConfigurationAttributes> attributes) {
            return this;
        }

        @Override
        public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
            context.getEnvironment().getPropertySources().addLast(new MapPropertySource(MARK, Map.of()));
            TestIsolation.apply(context.getEnvironment(), "${hearsay.name}");
        }
    }
}
