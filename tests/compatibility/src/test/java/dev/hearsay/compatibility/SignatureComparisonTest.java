package dev.hearsay.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes that break programs, and some that do not. */
@Tag("slow")
@Tag("landing")
class SignatureComparisonTest {
    private static final PublicTypes OFFERED = PublicTypes.parse("[offered]\nshop.*\n[internal]\nshop.Drawer\n");

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a method is gone          | public final class Till { public void open() {} }      | public final class Till {}                              | shop.Till.open(): is gone
        another parameter         | public final class Till { public void open(int i) {} } | public final class Till { public void open(long i) {} } | shop.Till.open(int): is gone
        another result            | public final class Till { public int sum() {return 1;}} | public final class Till { public long sum() {return 1;}} | shop.Till.sum(): method return type changed
        another list              | public interface Till { java.util.List<String> a(); }   | public interface Till { java.util.List<Integer> a(); }  | shop.Till.a(): method return type generics changed
        one more thing to write   | public interface Till { void a(); }                     | public interface Till { void a(); void b(); }           | shop.Till.b(): is new and has no body
        an exception to catch     | public interface Till { void a(); }                     | public interface Till { void a() throws Exception; }    | shop.Till.a(): method now throws checked exception
        a component of a record   | public record Till(int a) {}                            | public record Till(int a, int b) {}                     | shop.Till(int): is gone
        a record pattern is short | public record Till(int a) {}                            | public record Till(int a, int b) { public Till(int a) { this(a, 0); } } | shop.Till: had the components [a] and has [a, b]
        a method is deprecated    | public class Till { public void a() {} }                | public class Till { @Deprecated public void a() {} }    | shop.Till.a(): is gone
        another constant          | public interface Till { int A = 1; }                    | public interface Till { int A = 2; }                    | shop.Till.A: was 1 and is 2
        a constant of an enum     | public enum Till { A, B }                               | public enum Till { A }                                  | shop.Till.B: is gone
        no longer to be extended  | public class Till {}                                    | public final class Till {}                              | shop.Till: class now not extendable
        the class is hidden       | public class Till {}                                    | class Till {}                                           | shop.Till: is gone
        an interface is gone      | public class Till implements Runnable { public void run() {} } | public class Till { public void run() {} }       | shop.Till as java.lang.Runnable: interface removed
        """)
    void whatBreaksProgramsIsNamed(String why, String before, String now, String problem) {
        List<String> problems = compare(before, now);
        assertTrue(problems.stream().anyMatch(p -> p.startsWith(problem)), () -> why + ": " + problems);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        public final class Till {}        | public final class Till { public void open() {} }
        public interface Till { void a(); } | public interface Till { void a(); default void b() {} }
        public enum Till { A }            | public enum Till { A, B }
        public class Till { void a() {} private int b; } | public class Till { private void c() {} }
        """)
    void additionsAndWhatNobodySeesAreFine(String before, String now) {
        assertEquals(List.of(), compare(before, now));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        till.open()  | shop.Till.open(): is gone
        new Till(1)  | shop.Till(int): is gone
        Till.LIMIT   | shop.Till.LIMIT: is gone
        till.old()   |
        till.inner() |
        a Till       |
        """)
    void aBaselineHoldsWhatTheDocsShow(String docs, String problem) {
        String before = """
                public final class Till {
                    public static final int LIMIT = 1;
                    public Till(int cash) {}
                    public void open() {}
                    @Deprecated public void old() {}
                    public java.util.List<Drawer> inner() { return null; }
                }
                class Drawer {}""";
        Map<String, byte[]> now = OFFERED.signatures(compile("now", "public final class Till { private Till() {} }"));
        Map<String, byte[]> baseline = OFFERED.shown(compile("before", before), new UserDocs(docs));
        now.put("shop/Drawer", baseline.get("shop/Drawer"));
        assertEquals(problem == null ? List.of() : List.of(problem), SignatureComparison.missing(baseline, now));
    }

    private List<String> compare(String before, String now) {
        return SignatureComparison.missing(
                OFFERED.signatures(compile("before", before)), OFFERED.signatures(compile("now", now)));
    }

    private Map<String, byte[]> compile(String name, String declaration) {
        Path classes = folder.resolve(name);
        assertTrue(classes.toFile().mkdirs() || classes.toFile().isDirectory());
        SimpleJavaFileObject source =
                new SimpleJavaFileObject(URI.create("string:///shop/Till.java"), SimpleJavaFileObject.Kind.SOURCE) {
                    @Override
                    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
                        return "package shop; " + declaration;
                    }
                };
        assertTrue(ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, null, List.of("-proc:none", "-d", classes.toString()), null, List.of(source))
                .call());
        return ClassFiles.in(classes);
    }
}
