package dev.hearsay.spring;

import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;

/**
 * A condition on settings that come with the deployment, such as the seeds. Spring's AOT processing evaluates conditions only at build time,
 * which lacks those settings. So there the condition always holds, and {@link #removing} applies it at the start.
 */
abstract class DeployedCondition implements Condition {
    /** Returns whether the settings ask for the beans. */
    abstract boolean isWanted(Environment environment);

    @Override
    public final boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
        return holds(context.getEnvironment());
    }

    private boolean holds(Environment environment) {
        return SpringProperties.getFlag(AbstractAotProcessor.AOT_PROCESSING) || isWanted(environment);
    }

    /** Returns a post-processor that removes these beans unless the condition holds. */
    final BeanFactoryPostProcessor removing(Environment environment, String... names) {
        return beans -> {
            if (!holds(environment)) {
                for (String name : names) {
                    ((BeanDefinitionRegistry) beans).removeBeanDefinition(name);
                }
            }
        };
    }
}
