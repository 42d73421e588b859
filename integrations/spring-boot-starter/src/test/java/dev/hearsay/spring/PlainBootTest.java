package dev.hearsay.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;

/** The other tests have all optional libraries. This one loads the starter with Boot alone. */
@Tag("slow")
class PlainBootTest {
    private static final Pattern OPTIONAL = Pattern.compile(
            "spring-(cloud|web|messaging|boot-(actuator|health|sql|jdbc|web-server))|micrometer-core|reactor-");

    @EnableAutoConfiguration
    static class App {}

    @Test
    void the_starter_needs_neither_actuator_nor_spring_cloud() throws Exception {
        List<URL> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            if (!OPTIONAL.matcher(new File(entry).getName()).find()) {
                entries.add(Path.of(entry).toUri().toURL());
            }
        }
        String[] args = {
            "--hearsay.bind=127.0.0.1:0",
            "--hearsay.seeds=",
            "--spring.main.banner-mode=off",
            "--spring.main.register-shutdown-hook=false"
        };
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        // It stays open, because the node's threads load classes while they end.
        ClassLoader loader = new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        assertThrows(ClassNotFoundException.class, () -> loader.loadClass(DiscoveryClient.class.getName()));
        Thread.currentThread().setContextClassLoader(loader);
        try (AutoCloseable context = (AutoCloseable) loader.loadClass(SpringApplication.class.getName())
                .getMethod("run", Class.class, String[].class)
                .invoke(null, loader.loadClass(App.class.getName()), args)) {
            assertEquals(
                    true,
                    context.getClass().getMethod("containsBean", String.class).invoke(context, "hearsayCluster"));
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
