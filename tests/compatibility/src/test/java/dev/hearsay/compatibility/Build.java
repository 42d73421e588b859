package dev.hearsay.compatibility;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A build of Hearsay, this one or an earlier release, that can be asked what it offers. What is asked for by name here are classes that
 * every release has to have, or this reader of baselines would have to learn a new way.
 *
 * @param classPath where its classes are, as a JVM takes it
 */
record Build(ClassLoader classes, String classPath) {
    /** What the tests run with. */
    static Build underTest() {
        return new Build(Build.class.getClassLoader(), System.getProperty("java.class.path"));
    }

    /** That of a checkout, whose {@code hearsay.jar} is built. */
    static Build of(Path checkout) throws IOException {
        Path jar = checkout.resolve("agent/cli/target/hearsay.jar");
        if (!Files.isRegularFile(jar)) {
            throw new IOException("there is no " + jar + ": build that release first, with ./hearsay version");
        }
        URL[] urls = {jar.toUri().toURL()};
        return new Build(new URLClassLoader(urls, ClassLoader.getPlatformClassLoader()), jar.toString());
    }

    /**
     * What a command did.
     *
     * @param code its exit code
     * @param text what it printed, errors included
     */
    record Answer(int code, String text) {}

    /** Runs a command in this JVM. */
    Answer run(String... args) throws ReflectiveOperationException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(text, true, StandardCharsets.UTF_8);
        Class<?> cli = classes.loadClass("dev.hearsay.agent.cli.Cli");
        Object line = cli.getConstructor(PrintStream.class, PrintStream.class).newInstance(out, out);
        int code = (int) cli.getMethod("run", String[].class).invoke(line, (Object) args);
        return new Answer(code, text.toString(StandardCharsets.UTF_8));
    }
}
