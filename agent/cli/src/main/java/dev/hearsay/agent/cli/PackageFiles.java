package dev.hearsay.agent.cli;

import dev.hearsay.agent.Version;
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
 * Writes what a package has beside the program and what only the program knows: the pages of the manual, the completion of a
 * shell, a configuration file, the terms of the libraries, and the changelog that Debian asks for. The build of the packages runs it.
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
        // Read by shells, never run: the line that names one would be wrong there.
        Files.writeString(
                dir.resolve("completion"), CompletionCommand.script(cli).replaceFirst("^#!.*\n", ""));
        Files.writeString(dir.resolve("example.yaml"), new ExampleConfig(Map.of()).text());
        Map<String, String> inForce = new LinkedHashMap<>();
        Arrays.stream(args).skip(3).map(word -> word.split("=", 2)).forEach(word -> inForce.put(word[0], word[1]));
        Files.writeString(dir.resolve("agent.yaml"), new ExampleConfig(inForce).text());
        Files.write(dir.resolve("THIRD-PARTY"), terms());
        Files.write(dir.resolve("changelog.gz"), compressed(changelog(args[1], OffsetDateTime.parse(args[2]))));
    }

    /** Whose work is in the jar, and under which terms: all that it says about that itself. */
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

    /** An entry for this version in the form of deb-changelog(5). */
    private static String changelog(String maintainer, OffsetDateTime time) {
        return """
            hearsay (%s) unstable; urgency=medium

              * What is new stands in CHANGELOG.md.

             -- %s  %s
            """.formatted(
                        Version.text().replace("-SNAPSHOT", "~snapshot"),
                        maintainer,
                        DateTimeFormatter.RFC_1123_DATE_TIME.format(time).replace("GMT", "+0000"));
    }

    /** As gzip -9n writes it: the same bytes at any time. */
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
        // The header says that this is the strongest compression, and Unix: Java says neither.
        all[8] = 2;
        all[9] = 3;
        return all;
    }
}
