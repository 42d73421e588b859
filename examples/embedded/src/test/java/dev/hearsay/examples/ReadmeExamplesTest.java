package dev.hearsay.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The Java fragments on the listed pages print what the pages show. The blocks of a section run as one program, with real members, and
 * the text block after a fragment is its output. Sections with a complete program are left to {@code ManualProgramsTest}.
 */
@Tag("slow")
public class ReadmeExamplesTest {
    private static final Path ROOT = Path.of("..", "..");
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(java|text)\n(.*?)^```$");
    private static final long BOUND_NANOS = TimeUnit.SECONDS.toNanos(20);

    /** The addresses of the pages may be in use here, by an agent or an earlier program; these have the same ports to themselves. */
    private static String ownLoopback = "";

    private static int programsSoFar;

    /** What the blocks of a section print, in their order; for {@link #printed}, which the program calls. */
    private static final List<String> expected = new ArrayList<>();

    private static final ByteArrayOutputStream output = new ByteArrayOutputStream();

    @TempDir
    Path folder;

    /** Called behind each block: waits until it has printed everything, because listeners print when they hear. */
    public static void printed(int block) {
        List<String> all = sorted(String.join("", expected.subList(0, block + 1)));
        long deadline = System.nanoTime() + BOUND_NANOS;
        while (sorted(output()).size() < all.size() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(5));
        }
        assertEquals(all, sorted(output()), "after block " + (block + 1) + " of the section");
    }

    private static String output() {
        // A node that is held up is rightly suspected, also by the nodes of an earlier program, which still print.
        return output.toString(StandardCharsets.UTF_8)
                .replaceAll("(?m)^(SUSPECTED|REFUTED) .*\\R?", "")
                .replace(ownLoopback, "127.0.0.1");
    }

    /** Two threads print in any order. */
    private static List<String> sorted(String lines) {
        return lines.lines().sorted().toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/migrate/serf-compatibility.md", "extras/gossipsub/README.md"})
    void the_examples_print_what_the_page_shows(String page) throws Exception {
        int programs = 0;
        for (String section : Files.readString(ROOT.resolve(page)).split("(?m)^## ")) {
            if (section.contains("static void main(")) {
                programs++;
                continue;
            }
            String program = program(section);
            if (!program.isEmpty()) {
                run(page + ", '" + section.lines().findFirst().orElseThrow() + "'", program);
                programs++;
            }
        }
        assertTrue(programs > 0, "no Java in " + page);
    }

    /** The Java of a section, with a look at the output behind each block. */
    private static String program(String section) {
        expected.clear();
        ownLoopback = "127.77." + ProcessHandle.current().pid() % 250 + "." + ++programsSoFar;
        StringBuilder program = new StringBuilder();
        Matcher block = BLOCK.matcher(section);
        while (block.find()) {
            if (block.group(1).equals("java")) {
                appendCheck(program);
                program.append(block.group(2));
                expected.add("");
            } else if (!expected.isEmpty()) {
                expected.set(expected.size() - 1, block.group(2));
            }
        }
        appendCheck(program);
        return program.toString().replace("127.0.0.1", ownLoopback);
    }

    private static void appendCheck(StringBuilder program) {
        if (!expected.isEmpty()) {
            program.append("dev.hearsay.examples.ReadmeExamplesTest.printed(")
                    .append(expected.size() - 1)
                    .append(");\n");
        }
    }

    private void run(String section, String statements) throws Exception {
        String source = "import dev.hearsay.*;\nimport dev.hearsay.api.*;\nimport java.time.*;\nimport java.util.*;\n"
                + "import dev.hearsay.api.service.*;\nimport dev.hearsay.sim.cluster.*;\n\n"
                + "import dev.hearsay.api.lease.*;\nimport dev.hearsay.api.message.*;\n"
                + "import dev.hearsay.api.partition.*;\n"
                + "import dev.hearsay.gossipsub.*;\nimport dev.hearsay.gossipsub.testing.*;\n"
                + "public class Example {\n"
                + "    public static void main(String[] args) throws Exception {\n" + statements + "    }\n}\n";
        Path classes = Files.createTempDirectory(folder, "classes");
        assertEquals("", compile(source, classes), section + " does not compile");
        output.reset();
        PrintStream before = System.out;
        System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {classes.toUri().toURL()}, getClass().getClassLoader())) {
            loader.loadClass("Example").getMethod("main", String[].class).invoke(null, (Object) new String[0]);
        } catch (InvocationTargetException e) {
            throw new AssertionError(section + ": " + e.getCause() + "\nprinted:\n" + output(), e.getCause());
        } finally {
            System.setOut(before);
        }
    }

    private static String compile(String program, Path classes) throws IOException {
        SimpleJavaFileObject source =
                new SimpleJavaFileObject(URI.create("string:///Example.java"), SimpleJavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return program;
                    }
                };
        List<String> options =
                List.of("-proc:none", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
        StringWriter errors = new StringWriter();
        boolean compiled = ToolProvider.getSystemJavaCompiler()
                .getTask(errors, null, null, options, null, List.of(source))
                .call();
        try (Stream<Path> written = Files.list(classes)) {
            return compiled && written.findAny().isPresent() ? "" : errors.toString();
        }
    }
}
