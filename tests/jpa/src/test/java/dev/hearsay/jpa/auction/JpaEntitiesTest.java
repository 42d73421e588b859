package dev.hearsay.jpa.auction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hearsay.api.Cluster;
import dev.hearsay.api.Codec;
import dev.hearsay.api.entity.Entities;
import dev.hearsay.api.entity.StaleEntityException;
import dev.hearsay.api.message.Refusal;
import dev.hearsay.api.message.RefusedException;
import dev.hearsay.api.message.Request;
import dev.hearsay.api.message.RequestInterceptor;
import dev.hearsay.api.message.RequestType;
import dev.hearsay.jpa.Database;
import dev.hearsay.spring.HearsayListener;
import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.transaction.annotation.Transactional;

/** What the guide of entities shows for JPA and Spring Security. */
@Tag("slow")
@ExtendWith(Database.Resolver.class)
class JpaEntitiesTest {
    private static final RequestType<String, String> RAISE = request("raise");
    private static final RequestType<String, String> READ = request("read");
    private static final RequestType<String, String> AUDIT = request("audit");

    private static ConfigurableApplicationContext instance;
    private static JdbcTemplate sql;
    private static Entities<?> lots;

    static class Auction {
        Lot lot;

        Auction(Lot lot) {
            this.lot = lot;
        }
    }

    static class Office {
        @PreAuthorize("hasRole('AUDITOR')")
        public String auditor() {
            return SecurityContextHolder.getContext().getAuthentication().getName();
        }
    }

    static class Clerk {
        @PersistenceContext
        EntityManager rows;

        @Transactional
        @HearsayListener("reprice")
        String reprice(Request<String> request) {
            Lot lot = rows.find(Lot.class, "d");
            lot.price = Long.parseLong(request.payload());
            rows.flush();
            if (lot.price < 0) {
                throw new Refusal("negative", "a price must not be negative");
            }
            return "";
        }
    }

    static class PassUser implements RequestInterceptor {
        @Override
        public <R> CompletableFuture<R> send(String name, Function<Map<String, String>, CompletableFuture<R>> send) {
            Authentication user = SecurityContextHolder.getContext().getAuthentication();
            if (user == null || user instanceof AnonymousAuthenticationToken) {
                return send.apply(Map.of());
            }
            String roles = String.join(",", AuthorityUtils.authorityListToSet(user.getAuthorities()));
            return send.apply(Map.of("user", user.getName(), "roles", roles));
        }

        @Override
        public <R> CompletionStage<R> handle(String name, Request<?> request, Callable<CompletionStage<R>> handler)
                throws Exception {
            Map<String, String> headers = request.headers();
            if (headers.containsKey("user")) {
                var roles = AuthorityUtils.commaSeparatedStringToAuthorityList(headers.get("roles"));
                var user = UsernamePasswordAuthenticationToken.authenticated(headers.get("user"), null, roles);
                SecurityContextHolder.setContext(new SecurityContextImpl(user));
            }
            try {
                return handler.call();
            } finally {
                SecurityContextHolder.clearContext();
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableMethodSecurity
    @Import({PassUser.class, Office.class, Clerk.class})
    static class App {
        @Bean
        Entities<Auction> lots(Cluster cluster, LotRepository rows, Office office) {
            return cluster.entities(
                            "auction", id -> new Auction(rows.findById(id).orElseThrow()))
                    .onRequest(RAISE, (auction, nothing) -> {
                        auction.lot.price++;
                        try {
                            auction.lot = rows.save(auction.lot);
                        } catch (OptimisticLockingFailureException e) {
                            throw new StaleEntityException(e);
                        }
                        return String.valueOf(auction.lot.price);
                    })
                    .onRequest(READ, (auction, nothing) -> String.valueOf(auction.lot.price))
                    .onRequest(AUDIT, (auction, nothing) -> office.auditor())
                    .build();
        }
    }

    private static RequestType<String, String> request(String name) {
        return RequestType.of(name, Codec.TEXT, Codec.TEXT).withTimeout(Duration.ofMinutes(1));
    }

    @BeforeAll
    static void start(Database database) {
        sql = database.sql();
        sql.execute("CREATE TABLE lot (id text PRIMARY KEY, version bigint DEFAULT 0, price bigint DEFAULT 0)");
        sql.execute("INSERT INTO lot VALUES ('a'), ('b'), ('c'), ('d')");
        instance = SpringApplication.run(
                App.class,
                "--spring.main.web-application-type=none",
                "--spring.main.banner-mode=off",
                "--logging.level.root=error",
                "--spring.datasource.url=" + database.url(),
                "--hearsay.bind=127.0.0.1:0",
                "--hearsay.seeds=");
        lots = instance.getBean(Entities.class);
    }

    @AfterAll
    static void stop() {
        instance.close();
    }

    private static String ask(String lot, RequestType<String, String> type) {
        return lots.request(lot, type, "").join();
    }

    @Test
    void aWriteAfterADirectUpdateBuildsOnThatUpdate() {
        assertThat(ask("a", RAISE)).isEqualTo("1");
        sql.update("UPDATE lot SET price = 100, version = version + 1 WHERE id = 'a'");
        assertThat(ask("a", RAISE)).isEqualTo("101");
    }

    @Test
    void aReadSeesADirectUpdateAfterADrop() {
        assertThat(ask("b", READ)).isEqualTo("0");
        sql.update("UPDATE lot SET price = 100 WHERE id = 'b'");
        lots.drop("b").join();
        assertThat(ask("b", READ)).isEqualTo("100");
    }

    @Test
    void aTransactionalListenerCommitsBeforeItsReplyAndRollsBackARefusal() {
        Cluster cluster = instance.getBean(Cluster.class);
        Function<String, String> reprice =
                price -> cluster.request(cluster.self().name(), request("reprice"), price)
                        .join();

        assertThat(reprice.apply("7")).isEmpty();
        assertThatThrownBy(() -> reprice.apply("-1")).hasCauseInstanceOf(RefusedException.class);

        assertThat(sql.queryForObject("SELECT price FROM lot WHERE id = 'd'", Long.class))
                .isEqualTo(7);
    }

    @Test
    void theUserReachesOnlyTheHandlerOfTheirOwnRequest() {
        SecurityContextHolder.getContext().setAuthentication(new TestingAuthenticationToken("ann", "", "ROLE_AUDITOR"));
        try {
            assertThat(ask("c", AUDIT)).isEqualTo("ann");
        } finally {
            SecurityContextHolder.clearContext();
        }
        assertThatThrownBy(() -> ask("c", AUDIT)).hasMessageContaining("AuthenticationCredentialsNotFoundException");
    }
}
