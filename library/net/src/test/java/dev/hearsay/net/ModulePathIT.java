package dev.hearsay.net;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An application with a {@code module-info.java} of its own, and the jars that Maven would give it. */
@Tag("slow")
class ModulePathIT {
    private static final String LIBRARIES = System.getProperty("libraries");
    private static final int PATIENCE_SECONDS = 120;

    @TempDir
    private Path folder;

    @Test
    void an_application_requires_one_module() throws Exception {
        Path module = Files.writeString(folder.resolve("module-info.java"), "module shop { requires dev.hearsay; }");
        Path program = Files.writeString(folder.resolve("Main.java"), """
                package shop;

                import dev.hearsay.Hearsay;
                import dev.hearsay.api.Cluster;
                import dev.hearsay.api.service.Check;
                import dev.hearsay.api.service.HealthStatus;
                import dev.hearsay.api.service.Service;
                import dev.hearsay.core.Config;
                import java.net.InetAddress;
                import java.net.ServerSocket;
                import java.net.Socket;
                import java.util.concurrent.CompletableFuture;
                import java.util.concurrent.ExecutionException;
                import java.util.function.IntFunction;

                public class Main {
                    public static void main(String[] arguments) throws Exception {
                        try (Cluster first = start("first"); Cluster second = start("second")) {
                            second.join("127.0.0.1:" + first.self().address().getPort()).get().orThrow();
                            second.state().counter("sold").add(3).get();
                            System.out.println(Hearsay.class.getModule().getName() + ": " + second.members().size()
                                    + " members, " + second.state().counter("sold").value() + " sold");
                            System.out.println(checked(first, port -> Check.http("http://127.0.0.1:" + port)));
                            System.out.println(checked(second, port -> Check.grpc("127.0.0.1", port)));
                        }
                    }

                    private static String checked(Cluster node, IntFunction<Check> of) throws Exception {
                        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
                            CompletableFuture<String> output = new CompletableFuture<>();
                            node.services().watchAll(changed -> node.services().localChecks().stream()
                                    .filter(check -> check.output().contains("127.0.0.1"))
                                    .forEach(check -> output.complete(check.output())));
                            Check first = of.apply(server.getLocalPort()).withInitialStatus(HealthStatus.WARNING);
                            node.services().register(Service.of("web", 80), first).get();
                            try (Socket check = server.accept()) {
                                check.getOutputStream().write("HTTP/1.1 204 No Content\\r\\n\\r\\n".getBytes());
                                return output.get();
                            }
                        } catch (ExecutionException refused) {
                            return refused.getMessage();
                        }
                    }

                    private static Cluster start(String name) {
                        return Hearsay.builder().name(name).bind("127.0.0.1", 0).config(Config.lan()).start();
                    }
                }
                """);
        Path classes = folder.resolve("classes");

        String compiler = run(
                "javac",
                "--module-path",
                LIBRARIES,
                "-d",
                "" + classes,
                "-Xlint:all",
                "-Werror",
                "" + module,
                "" + program);
        assertEquals("", compiler);

        String said = run("java", "--module-path", LIBRARIES + File.pathSeparator + classes, "-m", "shop/shop.Main");
        assertTrue(said.contains("dev.hearsay: 2 members, 3 sold"), said);
        assertTrue(said.contains("204 No Content"), said);
        assertTrue(said.contains("gRPC checks need io.netty:netty-codec-http2"), said);
        assertTrue(said.contains("requires io.netty.codec.http2;"), said);

        String withCodecs = String.join(File.pathSeparator, LIBRARIES, System.getProperty("optional"), "" + classes);
        said = run("java", "--module-path", withCodecs, "--add-modules=io.netty.codec.http2", "-m", "shop/shop.Main");
        assertTrue(said.contains("not valid HTTP/2"), said);
    }

    private String run(String tool, String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", tool).toString());
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(folder, tool, ".txt");
        Process process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertTrue(process.waitFor(PATIENCE_SECONDS, TimeUnit.SECONDS), () -> tool + " has not ended");
        } finally {
            process.destroyForcibly();
        }
        String said = Files.readString(output);
        assertEquals(0, process.exitValue(), said);
        return said;
    }
}
