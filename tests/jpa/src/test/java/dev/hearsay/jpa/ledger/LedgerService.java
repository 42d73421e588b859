package dev.hearsay.jpa.ledger;

import static org.awaitility.Awaitility.await;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.message.RequestType;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.security.crypto.bcrypt.BCryptPasswordEncoder;
import org.springframework.security.crypto.password.PasswordEncoder;
import org.springframework.security.provisioning.InMemoryUserDetailsManager;
import org.springframework.security.web.SecurityFilterChain;

/** A service as most teams write it: Spring Data JPA, transactions, a cache, Spring Security, Actuator and Boot's defaults. */
@SpringBootApplication
@EnableCaching
public class LedgerService {
    static final RequestType<String, String> DEPOSIT =
            RequestType.of("deposit", Codec.TEXT, Codec.TEXT).withTimeout(Duration.ofMinutes(1));

    @Bean
    Entities<AtomicReference<Account>> accounts(Cluster cluster, Books books) {
        return cluster.entities("account", id -> new AtomicReference<>(books.load(id)))
                .onRequest(DEPOSIT, (account, deposit) -> {
                    account.set(books.deposit(account.get(), deposit));
                    return cluster.self().name();
                })
                .build();
    }

    /** Takes as long to start as the table {@code slow} has a row for this instance, which it marks. */
    @Bean
    Object slowBean(Entities<?> accounts, Cluster cluster, JdbcTemplate sql) {
        String name = cluster.self().name();
        await().atMost(Duration.ofMinutes(10))
                .until(() -> sql.update("UPDATE slow SET reached = true WHERE instance = ?", name) == 0);
        return new Object();
    }

    @Bean
    SecurityFilterChain security(HttpSecurity http) throws Exception {
        return http.csrf(csrf -> csrf.disable())
                .httpBasic(Customizer.withDefaults())
                .authorizeHttpRequests(requests -> requests.requestMatchers("/actuator/health/**")
                        .permitAll()
                        .anyRequest()
                        .authenticated())
                .build();
    }

    /** The lowest cost, because each request signs in. */
    @Bean
    PasswordEncoder passwords() {
        return new BCryptPasswordEncoder(4);
    }

    @Bean
    UserDetailsService users(PasswordEncoder passwords) {
        return new InMemoryUserDetailsManager(
                User.withUsername("ann").password(passwords.encode("secret")).build());
    }

    public static void main(String[] arguments) throws IOException {
        var context = SpringApplication.run(LedgerService.class, arguments);
        // The input ends with the test, however that ends.
        System.in.transferTo(OutputStream.nullOutputStream());
        context.close();
    }
}
