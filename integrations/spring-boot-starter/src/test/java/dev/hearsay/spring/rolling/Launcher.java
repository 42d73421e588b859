package dev.hearsay.spring.rolling;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;

/** Starts processes of {@link CounterApplication} at the least cost. */
final class Launcher {
    private static final Pattern UNUSED = Pattern.compile(
            "junit|jqwik|Hikari|postgresql|mariadb|assertj|byte-buddy|spring-(cloud|web|test|boot-(test|actuator|health|jdbc|web-server))|reactor|jackson|micrometer-core");

    private final Path folder;
    private final Path archive;
    private final boolean shareClasses;
    private final List<String> classPath = new ArrayList<>();
    private Process archiving;

    /** Sharing classes pays off after about ten starts. The first process writes the archive when it ends. */
    Launcher(Path folder, boolean shareClasses) {
        this.folder = folder;
        this.archive = folder.resolve("classes.jsa");
        this.shareClasses = shareClasses;
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            Path path = Path.of(entry).toAbsolutePath();
            if (Files.exists(path)
                    && !UNUSED.matcher(path.getFileName().toString()).find()) {
                classPath.add(shareClasses && Files.isDirectory(path) ? jar(path) : path.toString());
            }
        }
    }

    /** The JVM shares only classes from jars. */
    private String jar(Path classes) {
        String jar = folder.resolve(classPath.size() + ".jar").toString();
        ToolProvider.findFirst("jar")
                .orElseThrow()
                .run(System.out, System.err, "-c0Mf", jar, "-C", classes.toString(), ".");
        return jar;
    }

    /** @param earlier the class path of an earlier release, which comes before this one's; empty for none */
    Process start(String name, String seeds, String earlier) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xlog:cds=off",
                "-Dhearsay.name=" + name,
                "-cp",
                (earlier.isEmpty() ? "" : earlier + File.pathSeparator) + String.join(File.pathSeparator, classPath)));
        boolean shares = shareClasses && earlier.isEmpty();
        boolean archives = shares && archiving == null;
        if (archives) {
            command.add("-XX:ArchiveClassesAtExit=" + archive);
        } else if (shares && !archiving.isAlive()) {
            command.add("-XX:SharedArchiveFile=" + archive);
        }
        command.addAll(List.of(
                CounterApplication.class.getName(),
                "--spring.application.name=" + CounterApplication.SERVICE,
                "--spring.main.web-application-type=none",
                "--spring.main.banner-mode=off",
                "--logging.level.dev.hearsay=info",
                "--hearsay.bind=127.0.0.1:0",
                "--hearsay.seeds=" + seeds,
                "--hearsay.registration.port=8080",
                "--hearsay.drain=200ms"));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        folder.resolve(name + ".log").toFile()))
                .start();
        if (archives) {
            archiving = process;
        }
        return process;
    }
}
