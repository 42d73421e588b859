package dev.hearsay.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplicationAotProcessor;

/** An application is processed ahead of time without Hearsay's settings, as Boot's Maven plugin does it, and gets them at its start. */
@Tag("slow")
class AheadOfTimeTest {
    private static final String CLASS_PATH = System.getProperty("java.class.path");

    @TempDir
    private static Path folder;

    @BeforeAll
    static void process() throws Exception {
        Path sources = folder.resolve("sources");
        java(
                SpringApplicationAotProcessor.class.getName(),
                AheadOfTimeApplication.class.getName(),
                sources.toString(),
                folder.resolve("resources").toString(),
                classes(),
                "shop",
                "shop");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", CLASS_PATH, "-d", classes()));
        try (Stream<Path> files = Files.walk(sources)) {
            files.map(Path::toString).filter(name -> name.endsWith(".java")).forEach(arguments::add);
        }
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new)))
                .isZero();
    }

    @Test
    void theSeedTableAndShedLockFollowTheSettingsOfTheStart() throws Exception {
        assertThat(start("--hearsay.seeds=jdbc", "--hearsay.shedlock=claims"))
                .contains("sources: 1, rows: 1, lock providers: 1");
    }

    @Test
    void withoutTheirSettingsNeitherExists() throws Exception {
        assertThat(start()).contains("sources: 0, rows: 0, lock providers: 0");
    }

    private static String start(String... settings) throws Exception {
        Stream<String> common = Stream.of(
                "-Dspring.aot.enabled=true",
                AheadOfTimeApplication.class.getName(),
                "--hearsay.encrypt=" + SeedTableTest.KEY,
                "--spring.sql.init.schema-locations=classpath:seed-table.sql");
        return java(Stream.concat(common, Stream.of(settings)).toArray(String[]::new));
    }

    private static String classes() {
        return folder.resolve("classes").toString();
    }

    private static String java(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dspring.main.web-application-type=none",
                "-Dhearsay.bind=127.0.0.1:0",
                "-cp",
                classes() + File.pathSeparator + CLASS_PATH));
        command.addAll(List.of(arguments));
        Path log = Files.createTempFile(folder, "process", ".log");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            boolean succeeded = process.waitFor(3, TimeUnit.MINUTES) && process.exitValue() == 0;
            String output = Files.readString(log);
            assertThat(succeeded).as(output).isTrue();
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
