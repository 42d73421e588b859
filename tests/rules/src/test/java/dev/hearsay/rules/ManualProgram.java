package dev.hearsay.rules;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.hearsay.repository.Repository.TextFile;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;

/**
 * A complete program in a document: a {@code java} block with imports and a {@code main} method, as a public class or a compact source file. The next {@code text} block shows its
 * output, and the {@code sh} blocks in between say how to run it. The line {@code <!-- compile only: REASON -->} above the program
 * exempts it from running.
 *
 * @param id gives the program a package and a loopback address of its own
 * @param line where the source starts in the page
 * @param properties the lines of the {@code properties} blocks in between, for {@code application.properties}
 * @param commands the lines of the {@code sh} blocks
 * @param output the expected lines, in which {@code ...} stands for any text
 */
record ManualProgram(
        int id,
        String page,
        int line,
        String source,
        boolean compileOnly,
        List<String> properties,
        List<String> commands,
        List<String> output) {
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)(^<!-- compile only: [^\n]+ -->\n+)?^ *```(\\w*)\n(.*?)^ *```$");
    private static final Pattern CLASS = Pattern.compile("public (?:final )?class (\\w+)");
    private static final AtomicInteger IDS = new AtomicInteger();

    static List<ManualProgram> findIn(TextFile page) {
        List<ManualProgram> programs = new ArrayList<>();
        ManualProgram current = null;
        for (MatchResult block : BLOCK.matcher(page.content()).results().toList()) {
            String language = block.group(2);
            String text = block.group(3);
            if (language.equals("java") && text.contains("import ") && text.contains("void main(")) {
                int line = (int) page.content()
                                .substring(0, block.start(3))
                                .lines()
                                .count()
                        + 1;
                current = new ManualProgram(
                        IDS.incrementAndGet(),
                        page.path(),
                        line,
                        text,
                        block.group(1) != null,
                        new ArrayList<>(),
                        new ArrayList<>(),
                        new ArrayList<>());
                programs.add(current);
            } else if (current != null && language.equals("properties")) {
                current.properties.addAll(linesOf(text));
            } else if (current != null && language.equals("sh")) {
                current.commands.addAll(linesOf(text.replace("\\\n", " ")));
            } else if (current != null && language.equals("text")) {
                current.output.addAll(linesOf(text));
                current = null;
            }
        }
        return programs;
    }

    /** Compiles all programs with one run of the compiler. Errors name the page and its line. */
    static void compile(List<ManualProgram> programs, Path classes) {
        List<String> options = List.of(
                "-proc:none", "-parameters", "-d", classes.toString(), "-cp", System.getProperty("java.class.path"));
        List<JavaFileObject> files = programs.stream().map(ManualProgram::file).toList();
        StringWriter errors = new StringWriter();
        assertTrue(
                ToolProvider.getSystemJavaCompiler()
                        .getTask(errors, null, null, options, null, files)
                        .call(),
                errors::toString);
    }

    /** A compact source file has no name of its own. */
    String name() {
        return CLASS.matcher(source)
                .results()
                .findFirst()
                .map(found -> found.group(1))
                .orElse("Compact" + id);
    }

    /** A compact source file cannot have a package. */
    private boolean isCompact() {
        return !CLASS.matcher(source).find();
    }

    String mainClass() {
        return isCompact() ? name() : packageName() + "." + name();
    }

    String packageName() {
        return "program" + id;
    }

    /** Replaces the loopback address by the program's own, where the page's ports are free. */
    String withOwnAddress(String text) {
        return text.replaceAll(
                "127\\.0\\.0\\.1\\b|localhost",
                "127.76." + ProcessHandle.current().pid() % 250 + "." + id);
    }

    @Override
    public String toString() {
        return page + ":" + line;
    }

    private JavaFileObject file() {
        return new SimpleJavaFileObject(
                URI.create("string:///" + page + "/" + name() + ".java"), JavaFileObject.Kind.SOURCE) {
            @Override
            public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                return (isCompact() ? "" : "package " + packageName() + ";")
                        + "\n".repeat(line - 1)
                        + withOwnAddress(source).replaceFirst("(?m)^ *package .*;", "");
            }
        };
    }

    private static List<String> linesOf(String text) {
        return text.lines().map(String::strip).filter(each -> !each.isEmpty()).toList();
    }
}
