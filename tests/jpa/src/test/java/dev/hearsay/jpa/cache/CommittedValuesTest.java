package dev.hearsay.jpa.cache;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import dev.hearsay.api.Cluster;
import dev.hearsay.cache.spring.HearsayCacheManager;
import dev.hearsay.jpa.Database;
import dev.hearsay.jpa.cache.Shop.Annotated;
import dev.hearsay.jpa.cache.Shop.AnnotatedAndTransactional;
import dev.hearsay.jpa.cache.Shop.Transaction;
import jakarta.persistence.EntityManager;
import jakarta.persistence.FlushModeType;
import jakarta.persistence.TypedQuery;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.core.ConditionFactory;
import org.hibernate.FlushMode;
import org.hibernate.Session;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.cache.Cache;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The cache holds only what was committed: two instances with JPA on PostgreSQL. Each case has its own row and cache. */
@Tag("slow")
@Tag("landing")
@ExtendWith(Database.Resolver.class)
class CommittedValuesTest {
    private static final int OLD = 1;
    private static final int NEW = 2;
    private static final AtomicLong IDS = new AtomicLong();
    private static final List<ConfigurableApplicationContext> INSTANCES = new ArrayList<>();
    private static Database database;

    enum Annotation {
        CACHEABLE(Annotated::load),
        CACHEABLE_SYNC(Annotated::loadInSync),
        PUT(Annotated::put),
        EVICT(Annotated::evict),
        EVICT_BEFORE(Annotated::evictBefore),
        EVICT_ALL(Annotated::clear);

        interface Call {
            int on(Annotated bean, String cache, long id, IntSupplier body);
        }

        @SuppressWarnings("ImmutableEnumChecker") // A method reference.
        final Call call;

        Annotation(Call call) {
            this.call = call;
        }

        boolean writes() {
            return this != CACHEABLE && this != CACHEABLE_SYNC;
        }
    }

    /** Where the annotated method is, seen from the transaction. */
    enum Place {
        SAME_METHOD,
        INSIDE,

        /** A method without {@code @Transactional}, which calls a repository. */
        AROUND
    }

    enum Ending {
        COMMIT,
        EXCEPTION,
        ROLLBACK_ONLY,
        DUPLICATE_KEY
    }

    /** How a method throws although its change is committed. */
    enum Failure {
        EXCEPTION_THAT_COMMITS,
        CALLBACK_THROWS,
        CALLBACK_ROLLS_BACK_ITS_OWN_TRANSACTION
    }

    @BeforeAll
    static void start(Database given) throws IOException {
        database = given;
        given.sql().execute(new ClassPathResource("shop.sql").getContentAsString(UTF_8));
        String seeds = "";
        for (String web : List.of("servlet", "none")) {
            ConfigurableApplicationContext instance = SpringApplication.run(
                    Shop.class,
                    "--spring.main.web-application-type=" + web,
                    "--spring.main.banner-mode=off",
                    "--logging.level.root=off",
                    "--spring.datasource.url=" + given.url(),
                    "--server.address=127.0.0.1",
                    "--server.port=0",
                    "--hearsay.bind=127.0.0.1:0",
                    "--hearsay.seeds=" + seeds,
                    "--hearsay.drain=0s",
                    "--hearsay.cache.confirm-timeout=1m");
            INSTANCES.add(instance);
            seeds = "127.0.0.1:"
                    + instance.getBean(Cluster.class).self().address().getPort();
        }
        for (int writer = 0; writer < 2; writer++) {
            int from = writer;
            patiently().until(() -> {
                Row row = new Row();
                row.read(1 - from);
                bean(from, HearsayCacheManager.class).getCache(row.cache).clear();
                return !row.isCached(1 - from);
            });
        }
    }

    @AfterAll
    static void stop() {
        INSTANCES.forEach(ConfigurableApplicationContext::close);
    }

    private static ConditionFactory patiently() {
        return await().atMost(Duration.ofSeconds(50)).pollDelay(Duration.ZERO).pollInSameThread();
    }

    private static <T> T bean(int instance, Class<T> type) {
        return INSTANCES.get(instance).getBean(type);
    }

    private static Annotated annotated(int instance) {
        return INSTANCES.get(instance).getBean(Annotated.class.getName(), Annotated.class);
    }

    private static int onAnotherThread(IntSupplier work) {
        return CompletableFuture.supplyAsync(work::getAsInt, task -> new Thread(task).start())
                .join();
    }

    private static final class Row {
        final long id = IDS.incrementAndGet();
        final String cache = "items-" + id;

        Row() {
            bean(0, JdbcTemplate.class).update("INSERT INTO item (id) VALUES (?)", id);
        }

        Item item(int instance) {
            return bean(instance, Shop.Rows.class).find(id);
        }

        int read(int instance) {
            return annotated(instance).load(cache, id, () -> item(instance).price);
        }

        boolean isCached(int instance) {
            return bean(instance, HearsayCacheManager.class).getCache(cache).get(id) != null;
        }

        int stored() {
            return bean(0, JdbcTemplate.class).queryForObject("SELECT price FROM item WHERE id = ?", Integer.class, id);
        }

        int update(int price) {
            bean(0, JdbcTemplate.class).update("UPDATE item SET price = ? WHERE id = ?", price, id);
            return price;
        }

        /** Runs the body in a transaction of that instance, with the annotation at that place. */
        int call(int instance, Annotation annotation, Place place, IntSupplier body) {
            Transaction transaction = bean(instance, Transaction.class);
            return switch (place) {
                case SAME_METHOD ->
                    annotation.call.on(bean(instance, AnnotatedAndTransactional.class), cache, id, body);
                case INSIDE -> transaction.run(() -> annotation.call.on(annotated(instance), cache, id, body));
                case AROUND -> annotation.call.on(annotated(instance), cache, id, () -> transaction.run(body));
            };
        }

        /** Other requests fill both instances' caches. They have no way to hear of a method that only loads. */
        void readElsewhere(Annotation annotation) {
            if (annotation.writes()) {
                assertThat(List.of(onAnotherThread(() -> read(0)), onAnotherThread(() -> read(1))))
                        .containsOnly(OLD);
            }
        }

        void assertBothRead(int price) {
            assertThat(List.of(stored(), read(0), read(1)))
                    .as("the prices in the database and at both instances")
                    .containsOnly(price);
        }
    }

    static Stream<Arguments> table() {
        return Stream.of(Annotation.values())
                .flatMap(annotation -> Stream.of(Place.values())
                        .flatMap(place -> Stream.of(Ending.values()).map(end -> Arguments.of(annotation, place, end))));
    }

    @ParameterizedTest
    @MethodSource("table")
    void bothInstancesReadWhatTheDatabaseHasAfterwards(Annotation annotation, Place place, Ending ending) {
        Row row = new Row();

        Throwable thrown = catchThrowable(() -> row.call(0, annotation, place, () -> {
            Item item = row.item(0);
            item.price = NEW;
            if (annotation.writes()) {
                // As a validation does. It loads the uncommitted price.
                assertThat(row.read(0)).isEqualTo(NEW);
            }
            row.readElsewhere(annotation);
            switch (ending) {
                case COMMIT -> {}
                case EXCEPTION -> throw new ArithmeticException();
                case ROLLBACK_ONLY ->
                    TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
                case DUPLICATE_KEY -> item.sku = 0L;
            }
            return NEW;
        }));

        switch (ending) {
            case COMMIT, ROLLBACK_ONLY -> assertThat(thrown).isNull();
            case EXCEPTION -> assertThat(thrown).isInstanceOf(ArithmeticException.class);
            case DUPLICATE_KEY -> assertThat(thrown).isInstanceOf(DataIntegrityViolationException.class);
        }
        row.assertBothRead(ending == Ending.COMMIT ? NEW : OLD);
    }

    static Stream<Arguments> failures() {
        return Stream.of(Annotation.values())
                .filter(Annotation::writes)
                .flatMap(annotation -> Stream.of(Place.values())
                        .flatMap(place ->
                                Stream.of(Failure.values()).map(failure -> Arguments.of(annotation, place, failure))));
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aCommitEvictsEvenIfTheMethodThrows(Annotation annotation, Place place, Failure failure) {
        Row row = new Row();
        annotated(0).load(row.cache, -1, () -> OLD);
        IntSupplier refuse = () -> {
            throw new ArithmeticException();
        };

        Throwable thrown = catchThrowable(() -> row.call(0, annotation, place, () -> {
            row.item(0).price = NEW;
            row.readElsewhere(annotation);
            return switch (failure) {
                case EXCEPTION_THAT_COMMITS -> throw new Shop.Refusal();
                case CALLBACK_THROWS -> inAfterCommitCallback(refuse);
                case CALLBACK_ROLLS_BACK_ITS_OWN_TRANSACTION ->
                    inAfterCommitCallback(() -> bean(0, Transaction.class).runInNew(refuse));
            };
        }));

        assertThat(thrown).isInstanceOfAny(Shop.Refusal.class, ArithmeticException.class);
        row.assertBothRead(NEW);
        assertThat(annotated(0).load(row.cache, -1, () -> NEW))
                .as("another key")
                .isEqualTo(annotation == Annotation.EVICT_ALL ? NEW : OLD);
    }

    @ParameterizedTest
    @CsvSource({"EVICT,SAME_METHOD", "PUT,AROUND", "EVICT_ALL,SAME_METHOD", "EVICT_ALL,AROUND", "EVICT_ALL,INSIDE"})
    void aRefusedCallKeepsOtherKeysAlthoughAnotherTransactionCommits(Annotation annotation, Place place) {
        Row row = new Row();
        annotated(0).load(row.cache, -1, () -> OLD);
        IntSupplier auditAndRefuse = () -> {
            bean(0, Transaction.class).runInNew(() -> 0);
            throw new ArithmeticException();
        };

        assertThatThrownBy(() -> row.call(0, annotation, place, auditAndRefuse))
                .isInstanceOf(ArithmeticException.class);

        assertThat(annotated(0).load(row.cache, -1, () -> NEW)).isEqualTo(OLD);
    }

    @ParameterizedTest
    @CsvSource({"EVICT,false", "PUT,false", "EVICT_ALL,false", "EVICT,true", "PUT,true", "EVICT_ALL,true"})
    void aMethodThatFailsAfterItsChangeEvicts(Annotation annotation, boolean inTwoTransactions) {
        Row row = new Row();
        row.assertBothRead(OLD);
        IntSupplier refuse = () -> {
            throw new ArithmeticException();
        };

        assertThatThrownBy(() -> annotation.call.on(annotated(0), row.cache, row.id, () -> {
                    if (!inTwoTransactions) {
                        return row.update(NEW) + refuse.getAsInt();
                    }
                    Transaction transaction = bean(0, Transaction.class);
                    return transaction.run(() -> row.update(NEW)) + transaction.run(refuse);
                }))
                .isInstanceOf(ArithmeticException.class);

        row.assertBothRead(NEW);
    }

    @ParameterizedTest
    @CsvSource({"EVICT,false", "PUT,false", "EVICT_ALL,false", "EVICT,true", "PUT,true", "EVICT_ALL,true"})
    void aFutureThatFailsAfterItsChangeEvicts(Annotation annotation, boolean inTransaction) {
        Row row = new Row();
        row.assertBothRead(OLD);
        IntSupplier work = () -> {
            CompletableFuture<Integer> result = new CompletableFuture<>();
            CompletableFuture<Integer> written = switch (annotation) {
                case PUT -> annotated(0).putFuture(row.cache, row.id, result);
                case EVICT -> annotated(0).evictFuture(row.cache, row.id, result);
                default -> annotated(0).clearFuture(row.cache, row.id, result);
            };
            row.update(NEW);
            onAnotherThread(() -> result.completeExceptionally(new ArithmeticException()) ? 0 : 1);
            assertThatThrownBy(written::join).hasCauseInstanceOf(ArithmeticException.class);
            if (inTransaction) {
                row.readElsewhere(annotation);
            }
            return NEW;
        };

        assertThat(inTransaction ? bean(0, Transaction.class).run(work) : work.getAsInt())
                .isEqualTo(NEW);

        row.assertBothRead(NEW);
    }

    /** Where the application calls {@code get} and then {@code put}. */
    enum Caller {
        PLAIN,
        IN_TRANSACTION,
        IN_ANNOTATED_METHOD;

        void getAndPut(Row row, boolean sameHandle, IntSupplier value) {
            HearsayCacheManager manager = bean(0, HearsayCacheManager.class);
            IntSupplier work = () -> {
                Cache cache = manager.getCache(row.cache);
                assertThat(cache.get(row.id)).isNull();
                int read = value.getAsInt();
                (sameHandle ? cache : manager.getCache(row.cache)).put(row.id, read);
                return read;
            };
            var _ = switch (this) {
                case PLAIN -> work.getAsInt();
                case IN_TRANSACTION -> bean(0, Transaction.class).run(work);
                case IN_ANNOTATED_METHOD -> annotated(0).load(row.cache, -1, work);
            };
        }
    }

    static Stream<Arguments> ownPuts() {
        return Stream.of(Caller.values())
                .flatMap(caller -> Stream.of(Arguments.of(caller, true), Arguments.of(caller, false)));
    }

    @ParameterizedTest
    @MethodSource("ownPuts")
    void anOwnPutAfterAMissIsAWrite(Caller caller, boolean sameHandle) {
        Row row = new Row();
        row.read(1);

        caller.getAndPut(row, sameHandle, () -> row.update(NEW));

        assertThat(row.isCached(0)).isTrue();
        row.assertBothRead(NEW);
    }

    @ParameterizedTest
    @MethodSource("ownPuts")
    void anOwnPutDoesNotStoreALoadThatAWriteHasOvertaken(Caller caller, boolean sameHandle) {
        Row row = new Row();

        caller.getAndPut(row, sameHandle, () -> {
            int read = row.stored();
            onAnotherThread(() -> annotated(0).evict(row.cache, row.id, () -> row.update(NEW)));
            return read;
        });

        row.assertBothRead(NEW);
    }

    private static Cache cacheOf(Row row) {
        return bean(0, HearsayCacheManager.class).getCache(row.cache);
    }

    @ParameterizedTest
    @CsvSource({"thread,0", "second get,0", "transaction,0", "batch,1100", "batch,11000"})
    void anOwnPutRemembersItsFirstMiss(String between, int otherMisses) {
        for (boolean overtaken : List.of(true, false)) {
            Row row = new Row();
            assertThat(row.isCached(0)).isFalse();
            for (int other = 1; other <= otherMisses; other++) {
                assertThat(cacheOf(row).get(-other)).isNull();
            }
            if (overtaken) {
                onAnotherThread(() -> annotated(0).evict(row.cache, row.id, () -> row.update(NEW)));
            }
            IntSupplier put = () -> {
                cacheOf(row).put(row.id, OLD);
                return OLD;
            };

            var _ = switch (between) {
                case "thread" -> onAnotherThread(put);
                case "second get" -> row.isCached(0) ? 0 : put.getAsInt();
                case "transaction" -> bean(0, Transaction.class).run(put);
                default -> put.getAsInt();
            };

            if (overtaken) {
                row.assertBothRead(NEW);
            } else if (otherMisses < 10_000) {
                assertThat(row.isCached(0)).isTrue();
            }
        }
    }

    @Test
    void missesThatNobodyFillsCostAtMostOnePut() {
        Row row = new Row();
        for (int round = 0; round < 3; round++) {
            onAnotherThread(() -> row.isCached(0) ? 1 : 0);
            cacheOf(row).evict(row.id);
        }
        cacheOf(row).put(row.id, OLD);

        cacheOf(row).put(row.id, NEW);

        assertThat(cacheOf(row).get(row.id, Integer.class)).isEqualTo(NEW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"returns", "throws", "clears", "future"})
    void anEvictionBeforeAMethodWithoutATransactionIsRepeated(String method) {
        Row row = new Row();
        IntSupplier body = () -> {
            row.readElsewhere(Annotation.EVICT_BEFORE);
            row.update(NEW);
            if (method.equals("throws")) {
                throw new Shop.Refusal();
            }
            return NEW;
        };

        switch (method) {
            case "returns" -> annotated(0).evictBefore(row.cache, row.id, body);
            case "clears" -> annotated(0).clearBefore(row.cache, body);
            case "throws" ->
                assertThatThrownBy(() -> annotated(0).evictBefore(row.cache, row.id, body))
                        .isInstanceOf(Shop.Refusal.class);
            default -> {
                CompletableFuture<Integer> result = new CompletableFuture<>();
                CompletableFuture<Integer> written = annotated(0).evictBeforeFuture(row.cache, row.id, result);
                onAnotherThread(() -> result.complete(body.getAsInt()) ? written.join() : 0);
            }
        }

        row.assertBothRead(NEW);
    }

    static Stream<Arguments> readOnlyLoads() {
        return Stream.of("plain", "sync", "future", "loader")
                .flatMap(load -> Stream.of("nothing", "read-only", "request").map(outer -> Arguments.of(load, outer)));
    }

    @ParameterizedTest
    @MethodSource("readOnlyLoads")
    void aReadOnlyLoadIsCachedUnlessItChangesItsRow(String load, String outer) throws IOException {
        Transaction transaction = bean(0, Transaction.class);
        for (int price : List.of(OLD, NEW)) {
            Row row = new Row();
            IntSupplier body = () -> transaction.read(() -> row.item(0).price = price);
            IntSupplier call = () -> switch (load) {
                case "plain" -> annotated(0).load(row.cache, row.id, body);
                case "sync" -> annotated(0).loadInSync(row.cache, row.id, body);
                case "future" ->
                    annotated(0).loadFuture(row.cache, row.id, body).join();
                default -> cacheOf(row).get(row.id, body::getAsInt);
            };

            Object read = switch (outer) {
                case "read-only" -> transaction.read(call);
                case "request" -> inWebRequest(call);
                default -> call.getAsInt();
            };

            assertThat(read).hasToString(String.valueOf(price));
            assertThat(row.isCached(0)).isEqualTo(price == OLD);
            row.assertBothRead(OLD);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"true", "false", "condition from the result", "key from the result"})
    void aMethodThatThrowsAndCommitsEvictsUnlessItsConditionIsFalse(String expression) {
        Row row = new Row();
        row.read(0);
        IntSupplier refuse = () -> {
            throw new Shop.Refusal();
        };

        assertThatThrownBy(() -> {
                    switch (expression) {
                        case "condition from the result" -> annotated(0).evictIfPositive(row.cache, row.id, refuse);
                        case "key from the result" -> annotated(0).putByResult(row.cache, refuse);
                        default -> annotated(0).evictIf(row.cache, row.id, expression.equals("true"), refuse);
                    }
                })
                .isInstanceOf(Shop.Refusal.class);

        assertThat(row.isCached(0)).isEqualTo(expression.equals("false"));
    }

    @ParameterizedTest
    @CsvSource({"PUT,true", "PUT,false", "EVICT,true", "EVICT,false"})
    void aFutureThatCompletesOnAnotherThreadFollowsTheCallersTransaction(Annotation annotation, boolean commits) {
        Row row = new Row();
        CompletableFuture<Integer> result = new CompletableFuture<>();

        bean(0, Transaction.class).run(() -> {
            row.item(0).price = NEW;
            CompletableFuture<Integer> written = annotation == Annotation.PUT
                    ? annotated(0).putFuture(row.cache, row.id, result)
                    : annotated(0).evictFuture(row.cache, row.id, result);
            onAnotherThread(() -> result.complete(NEW) ? written.join() : 0);
            row.readElsewhere(annotation);
            if (!commits) {
                TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
            }
            return NEW;
        });

        row.assertBothRead(commits ? NEW : OLD);
    }

    @ParameterizedTest
    @CsvSource({"putIfAbsent,false", "putIfAbsent,true", "put,false", "get and put,false", "get and put,true"})
    void aWebRequestStoresItsOwnValueAfterAnEviction(String call, boolean inTransaction) throws IOException {
        Row row = new Row();
        HearsayCacheManager manager = bean(0, HearsayCacheManager.class);
        IntSupplier store = () -> {
            Cache cache = manager.getCache(row.cache);
            if (call.equals("putIfAbsent")) {
                assertThat(cache.putIfAbsent(row.id, NEW)).isNull();
            } else if (call.equals("put") || cache.get(row.id) == null) {
                cache.put(row.id, NEW);
            }
            return NEW;
        };

        inWebRequest(() -> {
            row.item(0).price = NEW;
            manager.getCache(row.cache).evict(row.id);
            return inTransaction ? bean(0, Transaction.class).run(store) : store.getAsInt();
        });

        assertThat(row.isCached(0)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"EVICT,SAME_METHOD", "EVICT,INSIDE", "PUT,AROUND", "PUT,INSIDE", "CACHEABLE,SAME_METHOD"})
    void aMethodThatThrowsKeepsOtherKeysAfterARollbackOrALoad(Annotation annotation, Place place) {
        Row row = new Row();
        annotated(0).load(row.cache, -1, () -> OLD);
        RuntimeException failure = annotation.writes() ? new ArithmeticException() : new Shop.Refusal();

        assertThatThrownBy(() -> row.call(0, annotation, place, () -> {
                    throw failure;
                }))
                .isSameAs(failure);

        assertThat(annotated(0).load(row.cache, -1, () -> NEW)).isEqualTo(OLD);
    }

    /** Unlike a listener's exception, this one reaches the caller. */
    private static int inAfterCommitCallback(IntSupplier callback) {
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                var _ = callback.getAsInt();
            }
        });
        return NEW;
    }

    /** Each commit times out for its caller, and takes effect after both instances have cached the old price again. */
    @Test
    void aCommitWithAnUnknownOutcomeIsEvictedAgainButADuplicateKeyIsNot() throws SQLException {
        List<Row> duplicates = new ArrayList<>();
        List<Row> late = new ArrayList<>();
        try (Connection holder = DriverManager.getConnection(database.url());
                Statement lock = holder.createStatement()) {
            lock.execute("SELECT pg_advisory_lock(1)");
            for (Annotation annotation : Annotation.values()) {
                for (Place place : Place.values()) {
                    duplicates.add(failByDuplicateKey(annotation, place));
                    Row row = failByTimeout(annotation, place);
                    if (annotation.writes()) {
                        row.assertBothRead(OLD);
                        late.add(row);
                    } else {
                        assertThat(row.isCached(0)).isFalse();
                    }
                }
            }
        }

        patiently().untilAsserted(() -> late.forEach(row -> row.assertBothRead(NEW)));

        // A further round of evictions, which the duplicates must have no part in. A silent instance could cause a
        // clear.
        patiently().untilAsserted(() -> {
            duplicates.forEach(row -> row.assertBothRead(OLD));
            Row witness = late.get(late.size() - 1);
            witness.read(0);
            patiently().until(() -> !witness.isCached(0));
            assertThat(duplicates).allMatch(row -> row.isCached(0));
        });
    }

    private static Row failByDuplicateKey(Annotation annotation, Place place) {
        Row row = new Row();
        assertThatThrownBy(() -> row.call(0, annotation, place, () -> {
                    row.item(0).sku = 0L;
                    return OLD;
                }))
                .isInstanceOf(DataIntegrityViolationException.class);
        return row;
    }

    private static Row failByTimeout(Annotation annotation, Place place) {
        Row row = new Row();
        assertThatThrownBy(() -> row.call(0, annotation, place, () -> {
                    Item item = row.item(0);
                    item.price = NEW;
                    item.held = true;
                    bean(0, Shop.Rows.class).entities.flush();
                    bean(0, JdbcTemplate.class).execute((Connection connection) -> {
                        connection.setNetworkTimeout(Runnable::run, 50);
                        return null;
                    });
                    return NEW;
                }))
                .hasRootCauseInstanceOf(SocketTimeoutException.class);
        return row;
    }

    @ParameterizedTest
    @EnumSource(names = {"PUT", "EVICT", "EVICT_BEFORE", "EVICT_ALL"})
    void withoutATransactionAWriteReachesBothInstancesAndAPutHits(Annotation annotation) {
        Row row = new Row();
        row.assertBothRead(OLD);

        annotation.call.on(annotated(0), row.cache, row.id, () -> {
            bean(0, JdbcTemplate.class).update("UPDATE item SET price = ? WHERE id = ?", NEW, row.id);
            return NEW;
        });

        assertThat(row.isCached(0)).isEqualTo(annotation == Annotation.PUT);
        row.assertBothRead(NEW);
    }

    @ParameterizedTest
    @CsvSource({"PUT,SAME_METHOD", "PUT,AROUND", "CACHEABLE,SAME_METHOD", "CACHEABLE,INSIDE", "CACHEABLE_SYNC,INSIDE"})
    void aCommittedValueIsAHit(Annotation annotation, Place place) {
        Row row = new Row();
        row.call(0, annotation, place, () -> row.item(0).price);
        assertThat(row.isCached(0)).isTrue();
    }

    /** Spring has savepoints only for JDBC. */
    @Test
    void aLoadBeforeARollbackToASavepointIsNotKept() {
        Row row = new Row();
        new TransactionTemplate(new JdbcTransactionManager(bean(0, DataSource.class))).executeWithoutResult(status -> {
            Object savepoint = status.createSavepoint();
            bean(0, JdbcTemplate.class).update("UPDATE item SET price = ? WHERE id = ?", NEW, row.id);
            assertThat(annotated(0).load(row.cache, row.id, row::stored)).isEqualTo(NEW);
            status.rollbackToSavepoint(savepoint);
        });
        row.assertBothRead(OLD);
    }

    @Test
    void aHitOpensNoTransaction() {
        Row row = new Row();
        AtomicInteger begun = new AtomicInteger();
        bean(0, ConfigurableTransactionManager.class).addListener(new TransactionExecutionListener() {
            @Override
            public void beforeBegin(TransactionExecution transaction) {
                begun.incrementAndGet();
            }
        });
        for (int i = 0; i < 3; i++) {
            row.call(0, Annotation.CACHEABLE, Place.SAME_METHOD, () -> row.item(0).price);
        }
        assertThat(begun).hasValue(1);
    }

    @ParameterizedTest
    @CsvSource({"SAME_METHOD,0", "SAME_METHOD,1", "INSIDE,0", "INSIDE,1", "AROUND,0", "AROUND,1"})
    void theLastOfTwoRacingPutsWins(Place place, int nextWriter) {
        Row row = new Row();

        row.call(0, Annotation.PUT, place, () -> {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                /** The row's lock is free, and the next writer ends before the first one goes on. */
                @Override
                public void afterCommit() {
                    onAnotherThread(() ->
                            row.call(nextWriter, Annotation.PUT, place, () -> row.item(nextWriter).price = NEW + 1));
                }
            });
            row.item(0).price = NEW;
            return NEW;
        });

        row.assertBothRead(NEW + 1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anOpenSessionDoesNotCacheARowThatHasChangedSinceItWasRead(boolean inTransaction) throws IOException {
        Row row = new Row();

        String answer = inWebRequest(() -> {
            row.item(0);
            onAnotherThread(() -> row.call(1, Annotation.EVICT, Place.SAME_METHOD, () -> row.item(1).price = NEW));
            return inTransaction ? bean(0, Transaction.class).run(() -> row.read(0)) : row.read(0);
        });

        assertThat(answer).as("the session's own copy").isEqualTo(String.valueOf(OLD));
        assertThat(inWebRequest(() -> row.read(0))).isEqualTo(String.valueOf(NEW));
        // The eviction comes twice: for the writer's confirmation, and in its heartbeat.
        patiently().until(() -> inWebRequest(() -> row.read(0)).equals(String.valueOf(NEW)) && row.isCached(0));
    }

    /** Stands for another provider, or a Hibernate whose methods have changed. */
    @Test
    void aSessionThatCannotBeReadCachesNothing() {
        var session = (EntityManager) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {EntityManager.class}, (proxy, method, arguments) -> proxy);
        List<Row> rows = List.of(new Row(), new Row());

        TransactionSynchronizationManager.bindResource(this, new EntityManagerHolder(session));
        try {
            rows.forEach(row -> annotated(0).load(row.cache, row.id, row::stored));
        } finally {
            TransactionSynchronizationManager.unbindResource(this);
        }

        assertThat(rows).noneMatch(row -> row.isCached(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"read-only", "hint in a web request", "hint in a transaction"})
    void aChangeThatHibernateDoesNotTrackIsNotCached(String kind) throws IOException {
        Row row = new Row();
        IntSupplier changeAndLoad = () -> {
            Map<String, Object> hints = Map.of("org.hibernate.readOnly", kind.startsWith("hint"));
            EntityManager session = bean(0, Shop.Rows.class).entities;
            Item item = kind.startsWith("hint") ? session.find(Item.class, row.id, hints) : row.item(0);
            item.price = NEW;
            return row.read(0);
        };

        Object read = switch (kind) {
            case "read-only" -> bean(0, Transaction.class).read(changeAndLoad);
            case "hint in a web request" -> inWebRequest(changeAndLoad);
            default -> bean(0, Transaction.class).run(changeAndLoad);
        };

        assertThat(read).hasToString(String.valueOf(NEW));
        row.assertBothRead(OLD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"commit", "flush", "query", "automatic flush"})
    void aReadOnlyTransactionCachesUnchangedRowsAndWritesNothing(String flush) {
        Row row = new Row();
        EntityManager session = bean(0, Shop.Rows.class).entities;

        // PostgreSQL would refuse an update.
        bean(0, Transaction.class).read(() -> {
            Item item = row.item(0);
            TypedQuery<Item> query = session.createQuery("FROM Item WHERE id = 0", Item.class);
            query.getResultList();
            row.read(0);
            item.price = NEW;
            switch (flush) {
                case "flush" -> session.flush();
                case "query" -> query.getResultList();
                case "automatic flush" -> query.setFlushMode(FlushModeType.AUTO).getResultList();
                default -> session.unwrap(Session.class).setHibernateFlushMode(FlushMode.AUTO);
            }
            return NEW;
        });

        assertThat(row.isCached(0)).isTrue();
        row.assertBothRead(OLD);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLargeSessionIsCheckedAtFewMissesAndStoresOnlyAtThose(boolean changed) {
        Row row = new Row();
        long first = (changed ? 1 : 2) * 1_000_000L;
        bean(0, JdbcTemplate.class).update("INSERT INTO item (id) SELECT generate_series(?, ?)", first, first + 1999);

        bean(0, Transaction.class).read(() -> {
            List<Item> items = bean(0, Shop.Rows.class)
                    .entities
                    .createQuery("FROM Item WHERE id BETWEEN ?1 AND ?1 + 1999 ORDER BY id", Item.class)
                    .setParameter(1, first)
                    .getResultList();
            items.get(1999).price = changed ? NEW : OLD;
            items.forEach(item -> annotated(0).load(row.cache, item.id, () -> item.price));
            return 0;
        });

        assertThat(bean(0, HearsayCacheManager.class).caches().cache(row.cache).estimatedSize())
                .isBetween(changed ? 0L : 10L, changed ? 0L : 100L);
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "false, true"})
    void aReportOverALargeSessionFillsTheCacheWithItsFewKeysUnlessARowIsChanged(boolean sync, boolean changed) {
        Row row = new Row();
        long first = row.id * 10_000 + 100_000_000;
        bean(0, JdbcTemplate.class).update("INSERT INTO item (id) SELECT generate_series(?, ?)", first, first + 3999);
        AtomicInteger loads = new AtomicInteger();
        Annotation annotation = sync ? Annotation.CACHEABLE_SYNC : Annotation.CACHEABLE;

        bean(0, Transaction.class).read(() -> {
            List<Item> items = bean(0, Shop.Rows.class)
                    .entities
                    .createQuery("FROM Item WHERE id BETWEEN ?1 AND ?1 + 3999 ORDER BY id", Item.class)
                    .setParameter(1, first)
                    .getResultList();
            items.getLast().price = changed ? NEW : OLD;
            items.forEach(item -> annotation.call.on(annotated(0), row.cache, item.id % 30, loads::incrementAndGet));
            return 0;
        });

        assertThat(loads.get()).isBetween(changed ? 4000 : 30, changed ? 4000 : 60);
    }

    /** A call that stores the price which the thread's session has. */
    enum Store {
        LOAD,
        LOAD_IN_SYNC,
        LOAD_FUTURE,
        LOAD_IN_READ_ONLY,
        LOAD_AROUND_READ_ONLY,
        PUT;

        int call(Row row) {
            IntSupplier price = () -> row.item(0).price;
            Transaction transaction = bean(0, Transaction.class);
            return switch (this) {
                case LOAD -> row.read(0);
                case LOAD_IN_SYNC -> annotated(0).loadInSync(row.cache, row.id, price);
                case LOAD_FUTURE ->
                    annotated(0).loadFuture(row.cache, row.id, price).join();
                case LOAD_IN_READ_ONLY -> transaction.read(() -> row.read(0));
                case LOAD_AROUND_READ_ONLY -> annotated(0).load(row.cache, row.id, () -> transaction.read(price));
                case PUT -> annotated(0).put(row.cache, row.id, price);
            };
        }
    }

    static Stream<Arguments> asynchronousRequests() {
        return Stream.of("callable", "task", "stream", "deferred")
                .flatMap(path -> Stream.of(Store.values()).map(store -> Arguments.of(path, store)));
    }

    @ParameterizedTest
    @MethodSource("asynchronousRequests")
    void anAsynchronousRequestCachesOnlyTheCurrentRowsOfItsSession(String path, Store store) throws IOException {
        Row overtaken = new Row();
        Row current = new Row();
        bean(0, Shop.Web.class).prelude = () -> readAndBeOvertaken(overtaken);

        String answer = inWebRequest(path, () -> {
            store.call(current);
            return store.call(overtaken);
        });

        assertThat(answer).as("the session's own copy").isEqualTo(String.valueOf(OLD));
        overtaken.assertBothRead(NEW);
        assertThat(current.isCached(0)).isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void aSessionCachesOnlyWithoutUnsavedChanges(Store store) throws IOException {
        Row changed = new Row();
        Row saved = new Row();

        inWebRequest(() -> {
            changed.item(0).price = NEW;
            return store.call(changed);
        });
        inWebRequest(() -> {
            bean(0, Transaction.class).run(() -> saved.item(0).price = NEW);
            return store.call(saved);
        });

        changed.assertBothRead(OLD);
        assertThat(saved.isCached(0)).isTrue();
        saved.assertBothRead(NEW);
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "field", "collection", "insert", "delete"})
    void aReadOnlyTransactionInAnOpenSessionCachesOnlyWithoutChanges(String change) throws IOException {
        Row row = new Row();
        Row other = new Row();

        inWebRequest(() -> bean(0, Transaction.class).read(() -> {
            Item item = other.item(0);
            assertThat(item.tags).isEmpty();
            switch (change) {
                case "field" -> item.price = NEW;
                case "collection" -> item.tags.add("sale");
                case "insert" -> {
                    Item added = new Item();
                    added.id = IDS.incrementAndGet();
                    bean(0, Shop.Rows.class).entities.persist(added);
                }
                case "delete" -> bean(0, Shop.Rows.class).entities.remove(item);
                default -> {}
            }
            return row.read(0);
        }));

        assertThat(row.isCached(0)).isEqualTo(change.equals("nothing"));
    }

    @ParameterizedTest
    @EnumSource
    void aSessionThatIsOlderThanAWriteDoesNotCacheItsPut(Place place) throws IOException {
        Row row = new Row();
        Row refreshed = new Row();

        inWebRequest(() -> {
            readAndBeOvertaken(row);
            readAndBeOvertaken(refreshed);
            // Hibernate sees no change, and sends no update.
            row.call(0, Annotation.PUT, place, () -> row.item(0).price = OLD);
            return Store.PUT.call(refreshed);
        });

        row.assertBothRead(NEW);
        refreshed.assertBothRead(NEW);
    }

    @Test
    void aSessionWithoutRowsCachesEachPut() throws IOException {
        Row row = new Row();
        inWebRequest(() ->
                annotated(0).put(row.cache, row.id, () -> OLD) + annotated(0).put(row.cache, row.id, () -> OLD));
        assertThat(row.isCached(0)).isTrue();
    }

    /** The listener's call joins the completed transaction, so nothing commits its write. */
    @ParameterizedTest
    @CsvSource({"SAME_METHOD,false", "SAME_METHOD,true", "INSIDE,false", "AROUND,false"})
    void aListenerAfterTheCommitDoesNotCacheItsPut(Place place, boolean web) throws IOException {
        Row row = new Row();
        IntSupplier work = () -> bean(0, Transaction.class)
                .run(() -> afterCommit(() -> row.call(0, Annotation.PUT, place, () -> row.item(0).price = NEW)));

        if (web) {
            inWebRequest(work);
        } else {
            onAnotherThread(work);
        }

        row.assertBothRead(OLD);
    }

    @ParameterizedTest
    @EnumSource
    void aListenerAfterTheCommitCachesOnlyInANewTransaction(Store store) {
        Row row = new Row();
        Row inNew = new Row();
        Row later = new Row();
        Transaction transaction = bean(0, Transaction.class);

        transaction.run(() -> {
            readAndBeOvertaken(row);
            return afterCommit(() -> transaction.runInNew(() -> inNew.read(0)) + store.call(row) + store.call(row));
        });
        store.call(later);

        row.assertBothRead(NEW);
        assertThat(List.of(inNew, later)).allMatch(each -> each.isCached(0));
    }

    private static int afterCommit(IntSupplier listener) {
        INSTANCES.get(0).publishEvent(new Shop.Committed(listener));
        return 0;
    }

    /** The writer is on the same instance, so that no late eviction hides an old value. */
    private static void readAndBeOvertaken(Row row) {
        row.item(0);
        onAnotherThread(() -> row.call(0, Annotation.EVICT, Place.SAME_METHOD, () -> row.item(0).price = NEW));
    }

    private static String inWebRequest(IntSupplier body) throws IOException {
        return inWebRequest("", body);
    }

    private static String inWebRequest(String path, IntSupplier body) throws IOException {
        bean(0, Shop.Web.class).body = body;
        String port = INSTANCES.get(0).getEnvironment().getProperty("local.server.port");
        try (InputStream answer =
                URI.create("http://127.0.0.1:" + port + "/" + path).toURL().openStream()) {
            return new String(answer.readAllBytes(), UTF_8);
        }
    }
}
