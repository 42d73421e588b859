package dev.hearsay.spring;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Contexts with one node on loopback. */
public final class Contexts {
    private Contexts() {}

    public static ApplicationContextRunner runner(Class<?>... autoConfigurations) {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(HearsayAutoConfiguration.class))
                .withConfiguration(AutoConfigurations.of(autoConfigurations))
                .withPropertyValues(
                        "hearsay.bind=127.0.0.1:0",
                        "hearsay.seeds=",
                        "hearsay.drain=0",
                        "spring.application.name=orders");
    }
}
