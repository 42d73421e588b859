package dev.hearsay.spring.cloud;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.core.NestedExceptionUtils;

/** Explains why a config client cannot find its server through Hearsay. Only the failure's text identifies this case. */
final class ConfigDiscoveryAnalyzer implements FailureAnalyzer {
    @Override
    public @Nullable FailureAnalysis analyze(Throwable failure) {
        Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
        if (!String.valueOf(cause.getMessage())
                .endsWith("ConfigServerInstanceProvider$Function has not been registered")) {
            return null;
        }
        return new FailureAnalysis(
                "Hearsay cannot find the config server, because the member starts after the configuration is loaded.",
                "Remove spring.cloud.config.discovery.enabled, and name the server: spring.config.import=configserver:http://HOST:8888",
                cause);
    }
}
