package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hearsay.api.Cluster;
import dev.hearsay.net.LocalPostgres;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Spring Boot processes with HikariCP meet through PostgreSQL. {@code -Dseeds.url=JDBC_URL} uses that empty database instead. */
@Tag("slow")
class SeedTableProcessesTest {
    private final List<Process> processes = new ArrayList<>();
    private LocalPostgres postgres;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path folder;

    @Configuration(proxyBeanMethods = false)
    @ImportAutoConfiguration({HearsayAutoConfiguration.class, DataSourceAutoConfiguration.class})
    static final class Application {
        private Application() {}

        public static void main(String[] arguments) throws IOException {
            try (var context = SpringApplication.run(Application.class, arguments)) {
                Cluster cluster = context.getBean(Cluster.class);
                Runnable print = () -> System.out.println(
                        "has started, and sees " + cluster.liveMembers().size());
                cluster.listen(event -> print.run());
                print.run();
                // The input ends with the test, however that ends.
                System.in.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Process process : processes) {
            process.destroyForcibly().waitFor();
        }
        if (postgres != null) {
            postgres.stop();
        }
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void processes_wait_for_the_table_meet_and_delete_their_rows() throws Exception {
        String url = System.getProperty("seeds.url");
        if (url == null) {
            postgres = new LocalPostgres(folder);
            url = postgres.url();
        }
        JdbcTemplate database = new JdbcTemplate(new DriverManagerDataSource(url));
        patiently().ignoreExceptions().untilAsserted(() -> database.execute("SELECT 1"));
        List<Path> logs = List.of(start(url, "UTC"), start(url, "Asia/Tokyo"), start(url, "America/Lima"));
        awaitInAll(logs, "CREATE TABLE");

        database.execute(Pattern.compile("CREATE TABLE[^;]*")
                .matcher(Files.readString(logs.get(0)))
                .results()
                .findFirst()
                .orElseThrow()
                .group());
        awaitInAll(logs, "has started, and sees 3");
        String fresh =
                "SELECT address FROM hearsay_seeds WHERE seen_at BETWEEN CURRENT_TIMESTAMP - INTERVAL '10' MINUTE AND CURRENT_TIMESTAMP + INTERVAL '1' MINUTE";
        assertThat(database.queryForList(fresh)).hasSize(3);
        for (Path log : logs) {
            assertThat(Files.readString(log)).containsOnlyOnce("[seed_source_failing]");
        }

        processes.get(0).toHandle().destroy();
        patiently().untilAsserted(() -> assertThat(database.queryForList(fresh)).hasSize(2));
    }

    private Path start(String url, String timeZone) throws IOException {
        Path log = folder.resolve(processes.size() + ".log");
        processes.add(new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx128m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.timezone=" + timeZone,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Application.class.getName(),
                        "--spring.main.web-application-type=none",
                        "--logging.level.dev.hearsay=info",
                        "--spring.datasource.url=" + url,
                        "--spring.datasource.hikari.auto-commit=false",
                        "--spring.datasource.hikari.maximum-pool-size=1",
                        "--hearsay.bind=127.0.0.1:0",
                        "--hearsay.seeds=jdbc",
                        "--hearsay.encrypt=" + SeedTableTest.KEY)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start());
        return log;
    }

    private void awaitInAll(List<Path> logs, String text) {
        logs.forEach(log -> patiently().until(() -> Files.readString(log).contains(text)));
    }

    private ConditionFactory patiently() {
        return await("see the logs in " + folder).atMost(Duration.ofMinutes(2));
    }
}
