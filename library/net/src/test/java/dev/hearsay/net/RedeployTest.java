package dev.hearsay.net;

import java.io.File;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application server unloads an application by forgetting its class loader. Nothing that lives longer may hold it. */
@Tag("slow")
class RedeployTest {
    @TempDir
    private Path folder;

    @Test
    void an_application_that_used_the_library_can_be_unloaded() throws Exception {
        WeakReference<ClassLoader> loader = deploy();

        Await.until("the class loader is collected", () -> {
            System.gc();
            return loader.get() == null;
        });
    }

    /** In a method of its own, so that no local variable holds anything afterwards. */
    private WeakReference<ClassLoader> deploy() throws Exception {
        Thread server = Thread.currentThread();
        ClassLoader before = server.getContextClassLoader();
        try (URLClassLoader loader = new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
            server.setContextClassLoader(loader);
            loader.loadClass(Deployed.class.getName())
                    .getMethod("run", Path.class)
                    .invoke(null, folder);
            return new WeakReference<>(loader);
        } finally {
            server.setContextClassLoader(before);
        }
    }

    private static URL[] classPath() throws Exception {
        List<URL> entries = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            entries.add(new File(entry).toURI().toURL());
        }
        return entries.toArray(URL[]::new);
    }
}
