package dev.hearsay.spring;

import dev.hearsay.JdbcSeeds;
import dev.hearsay.api.SeedSource;
import java.util.List;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Turns {@code hearsay.seeds=jdbc} into a {@link SeedSource} bean. */
@Configuration(proxyBeanMethods = false)
@Conditional(SeedTableConfiguration.Wanted.class)
final class SeedTableConfiguration {
    static final String BEAN = "hearsaySeedTable";

    static boolean namesTable(String seed) {
        return seed.strip().equalsIgnoreCase("jdbc");
    }

    /** Spring records no dependency for an {@code Optional}, and the order of shutdown needs it. */
    @Bean(BEAN)
    @DependsOnDatabaseInitialization
    SeedSource hearsaySeedTable(
            @Autowired(required = false) @Nullable DataSource database, HearsayProperties properties) {
        if (database == null) {
            throw new InvalidPropertyException(
                    "hearsay.seeds", "'jdbc' needs a DataSource bean. For a host of that name, write jdbc:7946");
        }
        String label = Objects.requireNonNullElse(properties.label(), "").strip();
        return JdbcSeeds.of(database, label.isEmpty() ? "default" : label);
    }

    @Bean
    static BeanFactoryPostProcessor hearsaySeedTableCondition(Environment environment) {
        return new Wanted().removing(environment, BEAN);
    }

    static final class Wanted extends DeployedCondition {
        @Override
        boolean isWanted(Environment environment) {
            return Binder.get(environment)
                    .bind("hearsay.seeds", Bindable.listOf(String.class))
                    .orElse(List.of())
                    .stream()
                    .anyMatch(SeedTableConfiguration::namesTable);
        }
    }
}
