package dev.hearsay.planted;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Hearsay's classes with one fault. Those of libraries are shared with the unpatched code. */
final class PatchedClasses extends URLClassLoader {
    private static final JavaCompiler JAVAC = ToolProvider.getSystemJavaCompiler();
    private static final StandardJavaFileManager FILES =
            JAVAC.getStandardFileManager(null, null, StandardCharsets.UTF_8);

    private PatchedClasses(Path patched) throws IOException {
        super(new URL[] {patched.toUri().toURL()});
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            addURL(Path.of(entry).toUri().toURL());
        }
    }

    /** Copies the fault's files from {@code root} to the empty folder {@code copy}, and patches and compiles them. */
    static PatchedClasses build(Fault fault, Path root, Path copy) throws IOException, InterruptedException {
        for (String file : fault.files()) {
            Files.createDirectories(copy.resolve(file).getParent());
            Files.copy(root.resolve(file), copy.resolve(file));
        }
        Process git = new ProcessBuilder("git", "-C", copy.toString(), "apply", "--unidiff-zero")
                .redirectInput(fault.patch().toFile())
                .redirectErrorStream(true)
                .start();
        String complaint = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        Fault.require(git.waitFor() == 0, "it does not apply\n" + complaint);

        StringWriter errors = new StringWriter();
        List<Path> sources = fault.files().stream().map(copy::resolve).toList();
        List<String> options = List.of("-proc:none", "-d", copy.toString());
        var task = JAVAC.getTask(errors, FILES, null, options, null, FILES.getJavaFileObjectsFromPaths(sources));
        Fault.require(task.call(), "it does not compile\n" + errors);
        return new PatchedClasses(copy);
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("dev.hearsay.")) {
            return super.loadClass(name, resolve);
        }
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? findClass(name) : loaded;
    }
}
