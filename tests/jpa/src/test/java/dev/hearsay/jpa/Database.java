package dev.hearsay.jpa;

import static org.awaitility.Awaitility.await;

import dev.hearsay.net.LocalPostgres;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.util.FileSystemUtils;

/**
 * An empty database in a real PostgreSQL. With {@code @ExtendWith(Database.Resolver.class)}, each parameter of this type
 * gets a new one. All tests share one server, and are skipped where PostgreSQL is not installed.
 */
public record Database(String url) {
    /** Returns a client that opens a connection for each statement, outside any transaction of the application. */
    public JdbcTemplate sql() {
        return new JdbcTemplate(new DriverManagerDataSource(url));
    }

    /** Provides the parameters. */
    public static final class Resolver implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == Database.class;
        }

        @Override
        public Database resolveParameter(ParameterContext parameter, ExtensionContext context) {
            ExtensionContext.Store store = context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL);
            Server server = store.get(Server.class, Server.class);
            if (server == null) {
                server = Server.start();
                store.put(Server.class, server);
            }
            return server.create();
        }
    }

    @SuppressWarnings("try") // JUnit closes it, and reports an interrupt.
    private record Server(Path folder, LocalPostgres postgres, AtomicInteger databases) implements AutoCloseable {
        static Server start() {
            try {
                Path folder = Files.createTempDirectory("hearsay-postgres");
                return new Server(folder, new LocalPostgres(folder), new AtomicInteger());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        Database create() {
            JdbcTemplate sql = new Database(postgres.url()).sql();
            await("PostgreSQL, whose log is in " + folder)
                    .atMost(Duration.ofMinutes(2))
                    .ignoreExceptions()
                    .untilAsserted(() -> sql.execute("SELECT 1"));
            String name = "test" + databases.incrementAndGet();
            sql.execute("CREATE DATABASE " + name);
            return new Database(postgres.url().replace("/postgres?", "/" + name + "?"));
        }

        @Override
        public void close() throws IOException, InterruptedException {
            // The server waits for its clients, and a failed test may have left a pool open.
            new Database(postgres.url())
                    .sql()
                    .execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname LIKE 'test%'");
            postgres.stop();
            FileSystemUtils.deleteRecursively(folder);
        }
    }
}
