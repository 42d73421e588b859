package dev.hearsay.agent.cli;

import dev.hearsay.agent.Version;
import dev.hearsay.agent.cli.args.UsageException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;

/**
 * Writes the files of a package that only the program can generate: man pages, shell completion, a configuration file,
 * the libraries' licenses, and the changelog that Debian requires. The build of the packages runs it.
 */
public final class PackageFiles {
    private static final Pattern TERMS =
            Pattern.compile("META-INF/licenses/.+|(.*/)?[\\w-]*(LICENSE|NOTICE|THIRD-PARTY)(\\.txt|\\.md)?");

    private PackageFiles() {}

    /**
     * Writes them.
     *
     * @param args the folder, whom to name in the changelog, its time as in ISO 8601, and then {@code key=value} for each
     *     setting that is in force after the installation
     * @throws IOException if a file cannot be written
     * @throws UsageException if there is no such setting
     */
    public static void main(String... args) throws IOException, UsageException {
        Path dir = Path.of(args[0]);
        Path pages = Files.createDirectories(dir.resolve("man"));
        Cli cli = new Cli(System.out, System.err);
        for (Map.Entry<String, String> page : new Manual(cli).pages().entrySet()) {
            Files.write(pages.resolve(page.getKey() + ".1.gz"), compressed(page.getValue()));
        }
        // Shells source this file and never run it, so it must not have a shebang line.
        Files.writeString(
                dir.resolve("completion"), CompletionCommand.script(cli).replaceFirst("^#!.*\n", ""));
        Files.writeString(dir.resolve("example.yaml"), new ExampleConfig(Map.of()).text());
        Map<String, String> inForce = new LinkedHashMap<>();
        Arrays.stream(args).skip(3).map(word -> word.split("=", 2)).forEach(word -> inForce.put(word[0], word[1]));
        Files.writeString(dir.resolve("agent.yaml"), new ExampleConfig(inForce).text());
        Files.write(dir.resolve("THIRD-PARTY"), terms());
        Files.write(dir.resolve("changelog.gz"), compressed(changelog(args[1], OffsetDateTime.parse(args[2]))));
    }

    /** Returns the notices and licenses of everything in the jar. */
    private static byte[] terms() throws IOException {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        String path = PackageFiles.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .getPath();
        try (JarFile jar = new JarFile(URLDecoder.decode(path, StandardCharsets.UTF_8))) {
            // The list of libraries, META-INF/THIRD-PARTY.txt, comes first.
            List<String> names = jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> TERMS.matcher(name).matches())
                    .sorted(Comparator.comparing((String name) -> !name.endsWith("/THIRD-PARTY.txt"))
                            .thenComparing(Comparator.naturalOrder()))
                    .toList();
            for (String name : names) {
                all.write(("\n==== " + name + "\n\n").getBytes(StandardCharsets.UTF_8));
                jar.getInputStream(jar.getEntry(name)).transferTo(all);
            }
        }
        return all.toByteArray();
    }

    /** Returns an entry for this version in the form of deb-changelog(5). */
    private static String changelog(String maintainer, OffsetDateTime time) {
        return """
            hearsay (%s) unstable; urgency=medium

              * See CHANGELOG.md.

             -- %s  %s
            """.formatted(
                        Version.text().replace("-SNAPSHOT", "~snapshot"),
                        maintainer,
                        DateTimeFormatter.RFC_1123_DATE_TIME.format(time).replace("GMT", "+0000"));
    }

    /** Compresses as gzip -9n does, so that the bytes are reproducible. */
    private static byte[] compressed(String text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes) {
            {
                def.setLevel(9);
            }
        }) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        byte[] all = bytes.toByteArray();
        // Mark the header as maximum compression and Unix, which Java leaves out.
        all[8] = 2;
        all[9] = 3;
        return all;
    }
}
