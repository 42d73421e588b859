package dev.hearsay.spring;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Binds {@code hearsay.enabled} as a boolean. Boot's own conditions compare text, and would take "yes" or a typo for false. */
final class OnHearsayCondition implements Condition {
    @Override
    public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return Binder.get(context.getEnvironment())
                .bind("hearsay.enabled", Boolean.class)
                .orElse(true);
    }
}
