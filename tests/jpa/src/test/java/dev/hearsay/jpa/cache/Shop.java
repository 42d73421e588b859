package dev.hearsay.jpa.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.persistence.EntityManager;
import jakarta.persistence.PersistenceContext;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.security.config.annotation.web.builders.HttpSecurity;
import org.springframework.security.web.SecurityFilterChain;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.async.DeferredResult;
import org.springframework.web.context.request.async.WebAsyncTask;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

/** Each cache annotation, in Boot's default order of advice. The caller supplies the methods' bodies, and names the cache. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
@EnableCaching
@Import({
    Shop.Annotated.class,
    Shop.AnnotatedAndTransactional.class,
    Shop.Transaction.class,
    Shop.Rows.class,
    Shop.Web.class
})
class Shop {
    /** The rows of a table run at the same time, and must not clear each other's caches. */
    @Bean
    CacheResolver firstArgument(CacheManager manager) {
        return call -> List.of(manager.getCache((String) call.getArgs()[0]));
    }

    @Bean
    @ConditionalOnWebApplication
    SecurityFilterChain security(HttpSecurity http) throws Exception {
        return http.authorizeHttpRequests(requests -> requests.anyRequest().permitAll())
                .build();
    }

    @CacheConfig(cacheResolver = "firstArgument")
    static class Annotated {
        @Cacheable(key = "#id")
        public int load(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @Cacheable(key = "#id", sync = true)
        public int loadInSync(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @Cacheable(key = "#id", sync = true)
        public CompletableFuture<Integer> loadFuture(String cache, long id, IntSupplier body) {
            return CompletableFuture.completedFuture(body.getAsInt());
        }

        @CachePut(key = "#id")
        public int put(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @CachePut(key = "#id")
        public CompletableFuture<Integer> putFuture(String cache, long id, CompletableFuture<Integer> result) {
            return result;
        }

        @CacheEvict(key = "#id")
        public CompletableFuture<Integer> evictFuture(String cache, long id, CompletableFuture<Integer> result) {
            return result;
        }

        @CacheEvict(allEntries = true)
        public CompletableFuture<Integer> clearFuture(String cache, long id, CompletableFuture<Integer> result) {
            return result;
        }

        @CacheEvict(key = "#id", beforeInvocation = true)
        public CompletableFuture<Integer> evictBeforeFuture(String cache, long id, CompletableFuture<Integer> result) {
            return result;
        }

        @CacheEvict(allEntries = true, beforeInvocation = true)
        public int clearBefore(String cache, IntSupplier body) {
            return body.getAsInt();
        }

        @Transactional(noRollbackFor = Refusal.class)
        @CachePut(key = "#result")
        public long putByResult(String cache, IntSupplier body) {
            return body.getAsInt();
        }

        @Transactional(noRollbackFor = Refusal.class)
        @CacheEvict(key = "#id", condition = "#wanted")
        public int evictIf(String cache, long id, boolean wanted, IntSupplier body) {
            return body.getAsInt();
        }

        @Transactional(noRollbackFor = Refusal.class)
        @CacheEvict(key = "#id", condition = "#result > 0")
        public int evictIfPositive(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @CacheEvict(key = "#id")
        public int evict(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @CacheEvict(key = "#id", beforeInvocation = true)
        public int evictBefore(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @CacheEvict(allEntries = true)
        public int clear(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }
    }

    @CacheConfig(cacheResolver = "firstArgument")
    @Transactional(noRollbackFor = Refusal.class)
    static class AnnotatedAndTransactional extends Annotated {
        @Override
        @Cacheable(key = "#id")
        public int load(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @Override
        @Cacheable(key = "#id", sync = true)
        public int loadInSync(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @Override
        @CachePut(key = "#id")
        public int put(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @Override
        @CacheEvict(key = "#id")
        public int evict(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @Override
        @CacheEvict(key = "#id", beforeInvocation = true)
        public int evictBefore(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }

        @Override
        @CacheEvict(allEntries = true)
        public int clear(String cache, long id, IntSupplier body) {
            return body.getAsInt();
        }
    }

    /** Lets a transaction commit, as a checked exception does. */
    static final class Refusal extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    record Committed(IntSupplier listener) {}

    static class Transaction {
        @TransactionalEventListener
        public void on(Committed event) {
            var _ = event.listener().getAsInt();
        }

        @Transactional(readOnly = true)
        public int read(IntSupplier body) {
            return body.getAsInt();
        }

        @Transactional(propagation = Propagation.REQUIRES_NEW)
        public int runInNew(IntSupplier body) {
            return body.getAsInt();
        }

        @Transactional(noRollbackFor = Refusal.class)
        public int run(IntSupplier body) {
            return body.getAsInt();
        }
    }

    static class Rows {
        @PersistenceContext
        EntityManager entities;

        Item find(long id) {
            return entities.find(Item.class, id);
        }
    }

    @RestController
    static class Web {
        volatile IntSupplier body = () -> 0;

        /** What an asynchronous request does before it leaves its first thread. */
        volatile Runnable prelude = () -> {};

        @GetMapping("/")
        int get() {
            return body.getAsInt();
        }

        @GetMapping("/callable")
        Callable<Integer> callable() {
            prelude.run();
            return body::getAsInt;
        }

        @GetMapping("/task")
        WebAsyncTask<Integer> task() {
            return new WebAsyncTask<>(callable());
        }

        @GetMapping("/stream")
        StreamingResponseBody stream() {
            prelude.run();
            return out -> out.write(String.valueOf(body.getAsInt()).getBytes(UTF_8));
        }

        /** The session returns for the dispatch of the result, which here is an exception. */
        @GetMapping("/deferred")
        DeferredResult<Integer> deferred() {
            prelude.run();
            DeferredResult<Integer> result = new DeferredResult<>();
            result.setErrorResult(new CancellationException());
            return result;
        }

        @ExceptionHandler(CancellationException.class)
        int onCancelled() {
            return body.getAsInt();
        }
    }
}
