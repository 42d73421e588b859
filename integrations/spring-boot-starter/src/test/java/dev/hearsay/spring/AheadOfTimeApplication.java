package dev.hearsay.spring;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.SeedSource;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.LockProvider;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceInitializationAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;

/** What {@link AheadOfTimeTest} processes and starts. Spring finds no generated code for a nested class. */
@ImportAutoConfiguration({
    HearsayAutoConfiguration.class,
    DataSourceAutoConfiguration.class,
    DataSourceInitializationAutoConfiguration.class
})
@SuppressWarnings("PrivateConstructorForUtilityClass") // The generated code calls the constructor.
class AheadOfTimeApplication {
    public static void main(String[] arguments) {
        try (var context = SpringApplication.run(AheadOfTimeApplication.class, arguments)) {
            context.getBean(Cluster.class).ready().join();
            System.out.printf(
                    "sources: %d, rows: %d, lock providers: %d%n",
                    context.getBeansOfType(SeedSource.class).size(),
                    new JdbcTemplate(context.getBean(DataSource.class))
                            .queryForList("SELECT * FROM hearsay_seeds")
                            .size(),
                    context.getBeansOfType(LockProvider.class).size());
        }
    }
}
