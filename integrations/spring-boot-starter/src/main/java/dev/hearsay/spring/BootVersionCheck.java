package dev.hearsay.spring;

import org.springframework.boot.SpringBootVersion;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Fails the start on Boot 3, where the conditions on Boot 4's classes would leave out health and readiness in silence. Boot 3 runs
 * an initializer before it reads any configuration class, and finds this one because the interface has the same name there.
 */
final class BootVersionCheck implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
        String version = SpringBootVersion.getVersion();
        if (version.startsWith("3.")) {
            throw new IllegalStateException("hearsay-spring-boot-starter needs Spring Boot 4, but the application has "
                    + version + ". Upgrade Spring Boot");
        }
    }
}
