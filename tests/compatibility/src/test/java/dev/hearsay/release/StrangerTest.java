package dev.hearsay.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.hearsay.repository.Repository;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The README's first snippet, and a service with Spring Boot, outside of this repository: Hearsay comes from a repository with what is published
 * and nothing else. Other libraries come from what this build has fetched already; nothing here needs a network.
 */
@Tag("slow")
@Tag("landing")
class StrangerTest {
    private static final String JAVA =
            Path.of(System.getProperty("java.home"), "bin", "java").toString();
    private static final String ADDRESS = "127.78." + ProcessHandle.current().pid() % 250 + ".1";
    private static final Pattern VERSIONS = Pattern.compile("<([\\w-]+\\.version)>[^<]+</\\1>");

    private static final Pattern LIBRARIES = Pattern.compile("(?m)^\\| (`[^|]+`) \\| ([\\d,]+) \\|");

    /** What a busy machine has to say of itself is not about the release. */
    private static final Pattern WARNING = Pattern.compile("(?i)\\bwarn(?!.* was paused for )|SLF4J|Exception");

    @TempDir
    private static Path folder;

    private static final Repository repository = Repository.here();
    private static final Snippet snippet =
            Snippet.of(repository.read("README.md")).at(ADDRESS);
    private static final Path fetched = Path.of(System.getProperty("fetched"));

    @BeforeAll
    static void buildWithMaven() throws Exception {
        for (Library library : Library.published(repository)) {
            library.stage(folder.resolve("published"));
        }
        Stranger stranger = new Stranger(folder);
        stranger.write("settings.xml", settings());
        stranger.write(
                "pom.xml",
                project(
                        "all",
                        "<packaging>pom</packaging><modules><module>orders</module><module>boot</module></modules>"));
        stranger.write("orders/pom.xml", ordersPom());
        stranger.write("orders/src/main/java/" + snippet.mainClass() + ".java", snippet.program());
        Path service = repository.root().resolve("examples/spring-orders");
        stranger.write("boot/pom.xml", Files.readString(service.resolve("pom.xml")));
        copy(service.resolve("src/main"), folder.resolve("boot/src/main"));
        stranger.run(
                "",
                List.of(
                        "mvn",
                        "-B",
                        "-ntp",
                        "-s",
                        "settings.xml",
                        "-Dmaven.repo.local=" + folder.resolve("home"),
                        "-Dmaven.test.skip",
                        "package"));
    }

    @Test
    void the_snippet_prints_what_the_readme_shows() throws Exception {
        prints(
                JAVA,
                "-cp",
                folder.resolve("orders/target/classes") + File.pathSeparator + folder.resolve("orders/target/lib/*"),
                snippet.mainClass());
    }

    @Test
    void one_jar_with_everything_starts_a_member() throws Exception {
        prints(JAVA, "-jar", "orders/target/orders-1.jar");
    }

    @Test
    void the_module_path_starts_a_member() throws Exception {
        prints(
                JAVA,
                "--module-path",
                "orders/target/lib",
                "--add-modules",
                "dev.hearsay",
                "-cp",
                "orders/target/classes",
                snippet.mainClass());
    }

    @Test
    void a_service_with_spring_boot_starts_a_member() throws Exception {
        List<String> printed = new Stranger(folder)
                .runUntil(
                        lines -> lines.stream().anyMatch(line -> line.contains("Registered service 'gateway'")),
                        List.of(
                                JAVA,
                                "-XX:TieredStopAtLevel=1",
                                "-jar",
                                "boot/target/orders.jar",
                                "--server.address=" + ADDRESS,
                                "--server.port=0",
                                "--hearsay.seeds=",
                                "--hearsay.drain=0s",
                                "--hearsay.bind=" + ADDRESS));
        assertEquals(List.of(), warnings(printed));
    }

    @ParameterizedTest
    @CsvSource({
        "hearsay-spring-boot-starter, '', hearsay-spring-boot-starter needs Spring Boot 4",
        "hearsay-cache, @EnableCaching, hearsay-cache needs Spring Boot 4",
        "hearsay-cache, '', The application runs"
    })
    void boot_3_is_refused_where_it_would_use_an_integration(String artifact, String annotation, String outcome)
            throws Exception {
        Stranger stranger = new Stranger(folder);
        stranger.write("OnBoot3.java", """
                import org.springframework.boot.SpringApplication;
                import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
                import org.springframework.cache.annotation.EnableCaching;

                @EnableAutoConfiguration %s
                public class OnBoot3 {
                    public static void main(String[] args) {
                        SpringApplication.run(OnBoot3.class, args).close();
                        System.out.println("The application runs");
                    }
                }
                """.formatted(annotation));
        List<String> printed = stranger.runUntil(
                lines -> lines.stream().anyMatch(line -> line.contains(outcome)),
                List.of(
                        JAVA,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        besideBoot3(artifact),
                        "OnBoot3.java",
                        "--spring.main.web-application-type=none",
                        "--hearsay.seeds=",
                        "--hearsay.bind=" + ADDRESS + ":0"));
        assertTrue(printed.stream().anyMatch(line -> line.matches(".*Spring Boot.*v3\\..*")), printed::toString);
    }

    /** Returns a class path with the artifact, and with the jars of Boot 3 that the test of its Consul client uses. */
    private static String besideBoot3(String artifact) throws Exception {
        Path client = repository.root().resolve("tests/consul-clients/apps/spring-boot-3/target/classpath.txt");
        List<String> jars = new ArrayList<>(List.of(Files.readString(client).split(File.pathSeparator)));
        jars.removeIf(jar -> jar.contains("spring-cloud"));
        jars.add("orders/target/lib/*");
        jars.add(Path.of(Caffeine.class
                        .getProtectionDomain()
                        .getCodeSource()
                        .getLocation()
                        .toURI())
                .toString());
        Library.published(repository).stream()
                .filter(library -> library.artifact().equals(artifact))
                .forEach(library -> jars.add(library.jar("").toString()));
        return String.join(File.pathSeparator, jars);
    }

    @Test
    void the_snippet_works_with_gradle() throws Exception {
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(each -> Files.isExecutable(Path.of(each, "gradle"))),
                "gradle is not installed");
        Stranger stranger = new Stranger(folder);
        stranger.write("gradle/settings.gradle", "rootProject.name = 'orders'\n");
        stranger.write("gradle/build.gradle", """
                apply plugin: 'java'
                repositories {
                    maven { url = '%s' }
                    maven { url = '%s' }
                }
                dependencies {
                    %s
                }
                task libraries(type: Copy) {
                    from configurations.runtimeClasspath
                    into 'libraries'
                }
                """.formatted(
                        folder.resolve("published").toUri(), fetched.toUri(), snippet.gradle()));
        stranger.write("gradle/src/main/java/" + snippet.mainClass() + ".java", snippet.program());
        stranger.run(
                "gradle",
                List.of(
                        "gradle",
                        "--no-daemon",
                        "-g",
                        folder.resolve("gradle-home").toString(),
                        "classes",
                        "libraries"));

        // No logging is chosen here, and slf4j says so.
        List<String> printed = new Stranger(folder)
                .runUntil(
                        StrangerTest::shownByReadme,
                        List.of(
                                JAVA,
                                "-cp",
                                "gradle/build/classes/java/main" + File.pathSeparator + "gradle/libraries/*",
                                snippet.mainClass()));
        assertEquals(
                snippet.printed(),
                printed.stream()
                        .filter(line -> !line.startsWith("SLF4J"))
                        .sorted()
                        .toList());
    }

    /** The table of docs/reference/platforms.md: the jars by name, and about how long they are. */
    @Test
    void an_application_gets_the_libraries_that_the_page_lists() throws Exception {
        Map<String, Long> bytes = new TreeMap<>();
        try (Stream<Path> jars = Files.list(folder.resolve("orders/target/lib"))) {
            for (Path jar : (Iterable<Path>) jars::iterator) {
                bytes.put(jar.getFileName().toString().replaceFirst("-\\d.*", ""), Files.size(jar));
            }
        }
        bytes.remove("slf4j-simple"); // The application's own choice.
        Set<String> listed = new TreeSet<>();
        Matcher row = LIBRARIES.matcher(repository.read("docs/reference/platforms.md"));
        while (row.find()) {
            List<String> names = List.of(row.group(1).replace("`", "").split(", "));
            listed.addAll(names);
            long found = names.stream()
                    .mapToLong(name -> bytes.getOrDefault(name, 0L))
                    .sum();
            long said = Long.parseLong(row.group(2).replace(",", "")) * 1000;
            assertTrue(
                    Math.abs(found - said) <= said / 4,
                    () -> names + " have " + found + " bytes, docs/reference/platforms.md says " + said);
        }
        assertEquals(bytes.keySet(), listed);
    }

    private static void prints(String java, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(java, "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        // The program runs alone and without a state file, so this warning at SIGTERM is correct.
        List<String> printed = new Stranger(folder)
                .runUntil(StrangerTest::shownByReadme, command).stream()
                        .filter(line -> !line.contains("leaves with the only copy of the shared state"))
                        .toList();
        assertEquals(List.of(), warnings(printed));
    }

    private static boolean shownByReadme(List<String> lines) {
        return lines.containsAll(snippet.printed());
    }

    private static List<String> warnings(List<String> printed) {
        return printed.stream().filter(line -> WARNING.matcher(line).find()).toList();
    }

    private static String settings() {
        return """
                <settings>
                  <mirrors>
                    <mirror><id>fetched</id><mirrorOf>central</mirrorOf><url>%s</url></mirror>
                  </mirrors>
                  <profiles>
                    <profile>
                      <id>published</id>
                      <repositories>
                        <repository><id>published</id><url>%s</url></repository>
                      </repositories>
                    </profile>
                  </profiles>
                  <activeProfiles><activeProfile>published</activeProfile></activeProfiles>
                </settings>
                """.formatted(fetched.toUri(), folder.resolve("published").toUri());
    }

    private static String ordersPom() {
        return project("orders", """
                <dependencies>
                %s
                <dependency>
                  <groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version><scope>runtime</scope>
                </dependency>
                </dependencies>
                <build><plugins>
                  <plugin><artifactId>maven-resources-plugin</artifactId><version>${maven-resources-plugin.version}</version></plugin>
                  <plugin><artifactId>maven-compiler-plugin</artifactId><version>${maven-compiler-plugin.version}</version></plugin>
                  <plugin><artifactId>maven-surefire-plugin</artifactId><version>${maven-surefire-plugin.version}</version></plugin>
                  <plugin><artifactId>maven-jar-plugin</artifactId><version>${maven-jar-plugin.version}</version></plugin>
                  <plugin>
                    <artifactId>maven-dependency-plugin</artifactId><version>${maven-dependency-plugin.version}</version>
                    <executions><execution>
                      <goals><goal>copy-dependencies</goal></goals><phase>package</phase>
                      <configuration><outputDirectory>target/lib</outputDirectory></configuration>
                    </execution></executions>
                  </plugin>
                  <plugin>
                    <artifactId>maven-shade-plugin</artifactId><version>${maven-shade-plugin.version}</version>
                    <executions><execution>
                      <goals><goal>shade</goal></goals><phase>package</phase>
                      <configuration><transformers>
                        <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                        <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                          <mainClass>%s</mainClass>
                        </transformer>
                      </transformers></configuration>
                    </execution></executions>
                  </plugin>
                </plugins></build>
                """.formatted(snippet.maven(), snippet.mainClass()));
    }

    /** With the versions of plugins that this build has fetched. */
    private static String project(String name, String content) {
        String versions = VERSIONS.matcher(repository.read("pom.xml"))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.joining("\n"));
        return """
                <project>
                  <modelVersion>4.0.0</modelVersion>
                  <groupId>shop</groupId><artifactId>%s</artifactId><version>1</version>
                  <properties>
                    <maven.compiler.release>25</maven.compiler.release>
                    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
                    %s
                  </properties>
                  %s
                </project>
                """.formatted(name, versions, content);
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : (Iterable<Path>) files.filter(Files::isRegularFile)::iterator) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
