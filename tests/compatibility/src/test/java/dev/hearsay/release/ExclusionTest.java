package dev.hearsay.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.hearsay.repository.Repository;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

/** An application that asks nobody by expressions may exclude their library. */
class ExclusionTest {
    @Test
    void what_needs_an_excluded_library_names_it() throws Exception {
        Path examples = Repository.here().root().toRealPath().resolve("examples");
        List<URL> rest = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            // The jars of the examples name all their libraries in their manifests.
            boolean example = Path.of(entry).startsWith(examples);
            if (!example && !entry.contains("re2j")) {
                rest.add(Path.of(entry).toUri().toURL());
            }
        }
        try (URLClassLoader loader =
                new URLClassLoader(rest.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Object said = ((Callable<?>) loader.loadClass(FewLibraries.class.getName())
                            .getDeclaredConstructor()
                            .newInstance())
                    .call();
            assertEquals("""
                    answers: 1
                    java.lang.IllegalArgumentException: regular expression '^web$' needs a library that is missing: add com.google.re2j:re2j to its dependencies""", said);
        }
    }
}
