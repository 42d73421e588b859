package dev.hearsay.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the installed {@code hearsay} starts Java, with a Java that only writes down how it was started. */
@DisabledOnOs(OS.WINDOWS)
class LauncherTest {
    /** Makes an archive where it is asked for one, and else prints its arguments. */
    private static final String JAVA = """
        #!/bin/sh
        echo "$@" >>"$JAVA_HOME/calls"
        for word in "$@"; do
            case $word in
                -XX:SharedArchiveFile=*) archive=${word#*=} ;;
                -Xshare:dump) dump=yes ;;
            esac
        done
        if [ "${dump:-}" = yes ]; then echo classes >"$archive"; else printf '%s\\n' "$@"; fi
        """;

    @TempDir
    private Path dir;

    private Path lib;
    private Path java;
    private String options = "-Xmx1g -Dx=y";

    @BeforeEach
    void install() throws IOException {
        lib = Files.createDirectories(dir.resolve("a place/lib"));
        Path bin = Files.createDirectories(dir.resolve("a place/bin"));
        Files.copy(Path.of("lib/launch.sh"), lib.resolve("launch.sh"));
        executable(bin.resolve("hearsay"), Files.readString(Path.of("bin/hearsay")));
        Path jar = Files.writeString(lib.resolve("hearsay.jar"), "");
        Files.setLastModifiedTime(jar, FileTime.from(Instant.EPOCH));
        java = dir.resolve("java");
        executable(Files.createDirectories(java.resolve("bin")).resolve("java"), JAVA);
        release("25.0.1+1");
    }

    @Test
    void theFirstCommandMakesTheArchiveAndAllUseIt() throws Exception {
        assertEquals(List.of("members", "-name=a b"), behindJar(run("members", "-name=a b")));
        assertEquals(List.of("25.0.1+1"), archives());
        List<String> again = run("members");
        assertTrue(again.contains("-XX:SharedArchiveFile=" + archive("25.0.1+1")), again::toString);
        assertEquals(1, calls("warm-up"), "it is made once");
        assertTrue(again.contains("-Dhearsay.command=hearsay"), "what texts call it");
    }

    @Test
    void whenJavaIsUpgradedTheArchiveIsMadeAnew() throws Exception {
        run("version");
        release("25.0.2+8");
        run("version");
        assertEquals(List.of("25.0.2+8"), archives(), "the old one is of no use and gone");
    }

    @Test
    void aBundledRuntimeIsPreferredToJavaHome() throws Exception {
        Path runtime = lib.resolve("runtime");
        executable(Files.createDirectories(runtime.resolve("bin")).resolve("java"), "#!/bin/sh\necho bundled\n");
        Files.copy(java.resolve("release"), runtime.resolve("release"));
        assertEquals(List.of("bundled"), run("agent"));
    }

    @Test
    void aLinkedJavaIsKnownByItsOwnRelease() throws Exception {
        Path real = java.resolve("bin/java");
        java = dir.resolve("usr");
        Files.createSymbolicLink(Files.createDirectories(java.resolve("bin")).resolve("java"), real);
        release("another");
        run("version");
        assertEquals(List.of("25.0.1+1"), archives());
    }

    @Test
    void aShortCommandReflectsWithoutGeneratingClassesAndAnAgentAsUsual() throws Exception {
        String option = "-Djdk.reflect.useNativeAccessorOnly=true";
        assertTrue(run("members").contains(option));
        assertFalse(run("agent").contains(option));
    }

    @Test
    void anAgentGetsLinkedClassesWhileTheyFit() throws Exception {
        Path linked = lib.toRealPath().resolve("archives/java25-agent@25.0.1+1.jsa");
        String plain = "-XX:SharedArchiveFile=" + linked.resolveSibling("java25@25.0.1+1.jsa");
        options = "-Xmx1g";
        assertTrue(run("version").contains(plain));
        assertEquals(1, calls("+AOTClassLinking"));
        assertTrue(run("agent").contains("-XX:SharedArchiveFile=" + linked));

        options = "-Xmx1g --add-opens=java.base/java.nio=ALL-UNNAMED";
        assertTrue(run("agent").contains(plain), "Java would refuse the other");

        options = "-Xms4m";
        assertTrue(run("agent").contains(plain), "Java would not start with the other");

        options = "";
        Files.setLastModifiedTime(linked, FileTime.from(Instant.EPOCH));
        assertTrue(run("agent").contains(plain), "the other is no newer than the jar");
        Files.delete(linked);
        assertTrue(run("agent").contains(plain));
    }

    /** The launcher tells Java to ignore unknown options, which would hide one that Java has removed. */
    @ParameterizedTest
    @ValueSource(strings = {"agent", "mcp", "demo", "sim", "members", "lock"})
    void theRealJavaAcceptsEveryOptionWithoutAWarning(String command) throws Exception {
        Files.writeString(lib.resolve("archives"), "");
        options = "";
        List<String> check = new ArrayList<>();
        check.add(Path.of(System.getProperty("java.home"), "bin/java").toString());
        run(command).stream()
                .filter(word -> word.startsWith("-X") && !word.equals("-XX:+IgnoreUnrecognizedVMOptions"))
                .forEach(check::add);
        check.add("-version");
        Process process = new ProcessBuilder(check).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        assertFalse(output.contains("warning"), output);
    }

    @Test
    void whoeverCannotWriteThereGoesWithout() throws Exception {
        // Root may write to any folder, but not where a file stands in its place.
        Files.writeString(lib.resolve("archives"), "");
        List<String> arguments = run("version");
        assertEquals(List.of("version"), behindJar(arguments));
        assertFalse(String.join(" ", arguments).contains("SharedArchiveFile"), arguments::toString);
        assertEquals(0, calls("warm-up"));
    }

    @Test
    void anAgentStartsAtOnce() throws Exception {
        assertEquals(List.of("agent"), behindJar(run("agent")));
        assertEquals(0, calls("warm-up"), "it does not wait for an archive");
    }

    @Test
    void aProjectsMembersHaveAnArchiveOfTheirOwnAndKeepTheJvmOffTheirOutput() throws Exception {
        run("version");
        run("tasks");
        List<String> mcp = run("mcp");
        assertEquals(1, calls("warm-up-mcp"));
        assertEquals(List.of("25.0.1+1", "25.0.1+1"), archives());
        assertTrue(mcp.stream().anyMatch(word -> word.endsWith("java25-mcp@25.0.1+1.jsa")), mcp::toString);
        assertTrue(mcp.contains("-XX:+DisplayVMOutputToStderr"), mcp::toString);
    }

    @ParameterizedTest
    @CsvSource({"1.8.0_392, 8", "17.0.15, 17", "24, 24"})
    void anOldJavaIsRefusedWithWhatToDo(String version, int feature) throws Exception {
        Files.writeString(java.resolve("release"), "JAVA_VERSION=\"" + version + "\"\n");
        assertEquals(
                List.of("hearsay: %s/bin/java is version %d; Hearsay needs 25 or newer (set JAVA_HOME)"
                        .formatted(java, feature)),
                run("version"));
    }

    @Test
    void moreOptionsHaveTheLastWord() throws Exception {
        List<String> arguments = run("sim");
        assertTrue(arguments.indexOf("-Xmx1g") > arguments.indexOf("-XX:MaxRAMPercentage=70"), arguments::toString);
        assertTrue(arguments.indexOf("-Xmx1g") < arguments.indexOf("-jar"), arguments::toString);
    }

    @Test
    void aMistypedOptionIsRefused() throws Exception {
        java = Path.of(System.getProperty("java.home"));
        options = "-XX:+Typo";
        String output = String.join("\n", run("agent"));
        assertTrue(output.startsWith("hearsay: Java refuses HEARSAY_OPTS:") && output.contains("Typo"), output);
    }

    @Test
    void aChosenCollectorIsTheOnlyOne() throws Exception {
        options = "-XX:+UseZGC";
        for (String command : List.of("agent", "sim", "members")) {
            assertEquals(
                    List.of(options),
                    run(command).stream().filter(word -> word.endsWith("GC")).toList());
        }
    }

    @Test
    void anAgentsSmallGenerationsGiveWayToAChosenHeap() throws Exception {
        assertTrue(run("agent").contains("-XX:NewRatio=5"));
        options = "-Xms64m";
        assertFalse(run("agent").contains("-XX:NewRatio=5"));
    }

    @Test
    void anAgentKeepsTheOptimizingCompilerAndRoomToGrow() throws Exception {
        options = "";
        assertEquals(
                List.of(),
                run("agent").stream()
                        .filter(word -> word.matches("-Xm[xn].*|-XX:(Max|TieredStop).*"))
                        .toList());
    }

    @Test
    void commandsThatWatchTheirReaderGetTheManifest() throws Exception {
        assertTrue(run("monitor").contains("-jar"));
        assertTrue(run("state", "watch").contains("-jar"));
        assertTrue(run("state", "-format=json", "watch", "-type=map").contains("-jar"));
        assertFalse(run("state", "list").contains("-jar"));
    }

    @Test
    void exportedVariablesArriveUnchanged() throws Exception {
        executable(java.resolve("bin/java"), "#!/bin/sh\nenv\n");
        ProcessBuilder builder =
                new ProcessBuilder(dir.resolve("a place/bin/hearsay").toString(), "lock");
        // Every word of the scripts, so that a variable of the future is among them.
        String scripts = Files.readString(Path.of("bin/hearsay")) + Files.readString(Path.of("lib/launch.sh"));
        List<String> names = Pattern.compile("(?:\\b|_hs_)([a-z]\\w*)")
                .matcher(scripts)
                .results()
                .map(word -> word.group(1))
                .distinct()
                .toList();
        names.forEach(name -> builder.environment().put(name, "7"));
        builder.environment().put("JAVA_HOME", java.toString());
        List<String> seen = new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList();
        assertEquals(
                List.of(),
                names.stream().filter(name -> !seen.contains(name + "=7")).toList());
    }

    private void release(String build) throws IOException {
        Files.writeString(
                java.resolve("release"),
                "IMPLEMENTOR=\"x\"\nJAVA_RUNTIME_VERSION=\"" + build + "\"\nJAVA_VERSION=\"25.0.1\"\n");
    }

    /** Runs the launcher through a link, as from a folder in the path; what it and Java printed. */
    private List<String> run(String... arguments) throws Exception {
        Path link = dir.resolve("hearsay");
        if (!Files.isSymbolicLink(link)) {
            Files.createSymbolicLink(link, Path.of("a place/bin/hearsay"));
        }
        List<String> command = new ArrayList<>(List.of(link.toString()));
        command.addAll(Arrays.asList(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", java.toString());
        builder.environment().put("HEARSAY_OPTS", options);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        process.waitFor();
        return output.lines().toList();
    }

    private static List<String> behindJar(List<String> arguments) {
        int first = arguments.contains("-jar") ? arguments.indexOf("-jar") + 2 : arguments.indexOf("-cp") + 3;
        return arguments.subList(first, arguments.size());
    }

    private List<String> archives() throws IOException {
        try (Stream<Path> files = Files.list(lib.resolve("archives"))) {
            return files.map(file -> file.getFileName().toString().replaceAll(".*@|\\.jsa$", ""))
                    .collect(Collectors.toList());
        }
    }

    private Path archive(String build) throws IOException {
        try (Stream<Path> files = Files.list(lib.toRealPath().resolve("archives"))) {
            return files.filter(file -> file.toString().endsWith("@" + build + ".jsa"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private long calls(String word) throws IOException {
        try (Stream<String> calls = Files.lines(java.resolve("calls"))) {
            return calls.filter(call -> call.contains(word)).count();
        }
    }

    private static void executable(Path file, String text) throws IOException {
        Files.writeString(file, text);
        assertTrue(file.toFile().setExecutable(true));
    }
}
