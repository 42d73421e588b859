package dev.hearsay.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ar.ArArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the packages have in them, so that nothing goes missing. {@code deploy/packaging/check} installs and uses them. */
@Tag("slow")
class PackagesIT {
    private static final String PAGES = "share/man/man1/";

    /** A file in a package: its mode, where it leads if it is a link, and what stands in it if it is no jar. */
    private record Entry(int mode, String link, String text) {}

    @Test
    void theTarballHasTheProgramAndAllBesideIt() throws IOException {
        Map<String, Entry> files = tarball();
        String top = top(files);
        assertTrue(top.startsWith("hearsay-"), top);
        assertEquals("""
            CHANGELOG.md
            LICENSE
            README.md
            THIRD-PARTY
            bin/hearsay
            etc/agent.yaml
            lib/hearsay.jar
            lib/launch.sh
            share/bash-completion/completions/hearsay
            share/systemd/agent.yaml
            share/systemd/hearsay.service\
            """, names(files, top));
        assertEquals(0755, files.get(top + "bin/hearsay").mode());
        assertPages(files, top + PAGES);
    }

    @Test
    void theDebianPackageHasTheProgramTheServiceAndAllBesideThem() throws IOException {
        Map<String, Entry> files = part("data.tar.gz");
        assertEquals("""
            etc/hearsay/agent.yaml
            usr/bin/hearsay
            usr/lib/systemd/system/hearsay.service
            usr/share/bash-completion/completions/hearsay
            usr/share/doc/hearsay/CHANGELOG.md
            usr/share/doc/hearsay/THIRD-PARTY
            usr/share/doc/hearsay/changelog.gz
            usr/share/doc/hearsay/copyright
            usr/share/hearsay/bin/hearsay
            usr/share/hearsay/lib/archives
            usr/share/hearsay/lib/hearsay.jar
            usr/share/hearsay/lib/launch.sh\
            """, names(files, ""));
        assertEquals(0755, files.get("usr/share/hearsay/bin/hearsay").mode());
        assertEquals(
                "../share/hearsay/bin/hearsay", files.get("usr/bin/hearsay").link());
        assertPages(files, "usr/" + PAGES);
    }

    @Test
    void whatIsInForceAfterTheInstallationJoinsNobody() throws IOException {
        String inForce = part("data.tar.gz")
                .get("etc/hearsay/agent.yaml")
                .text()
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .collect(Collectors.joining("\n"));
        assertEquals("""
            bind: 127.0.0.1
            snapshot_path: /var/lib/hearsay/snapshot
            rejoin_after_leave: true
            state_file: /var/lib/hearsay/state
            shutdown_timeout: 80s
            leave_on_terminate: true\
            """, inForce);
    }

    @Test
    void theTarballHasTheDebianPackagesUnitAndSettings() throws IOException {
        Map<String, Entry> debian = part("data.tar.gz");
        Map<String, Entry> tarball = tarball();
        assertEquals(debian.get("etc/hearsay/agent.yaml"), tarball.get(top(tarball) + "share/systemd/agent.yaml"));
        assertEquals(
                debian.get("usr/lib/systemd/system/hearsay.service"),
                tarball.get(top(tarball) + "share/systemd/hearsay.service"));
    }

    /** Scripts add their own settings to it, and run it as any user. */
    @Test
    void theTarballsExampleChangesNoSetting() throws IOException {
        Map<String, Entry> tarball = tarball();
        String example = tarball.get(top(tarball) + "etc/agent.yaml").text();
        assertEquals(
                List.of(),
                example.lines()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .toList());
    }

    @Test
    void dpkgKeepsTheConfigurationAndRunsTheScripts() throws IOException {
        Map<String, Entry> control = part("control.tar.gz");
        assertEquals("/etc/hearsay/agent.yaml", control.get("conffiles").text().strip());
        for (String script : new String[] {"postinst", "prerm", "postrm"}) {
            assertEquals(0755, control.get(script).mode(), script);
        }
        assertTrue(control.get("control").text().contains("\nArchitecture: all\n"));
    }

    private static void assertPages(Map<String, Entry> files, String folder) {
        assertTrue(files.containsKey(folder + "hearsay.1.gz"), "a page for the program");
        assertTrue(files.containsKey(folder + "hearsay-agent.1.gz"), "a page for each command");
    }

    /** All but the pages of the manual, a line each. */
    private static String names(Map<String, Entry> files, String top) {
        return files.keySet().stream()
                .filter(name -> !name.contains(PAGES))
                .map(name -> name.substring(top.length()))
                .collect(Collectors.joining("\n"));
    }

    private static Map<String, Entry> tarball() throws IOException {
        try (InputStream in = Files.newInputStream(built(".tar.gz"))) {
            return tar(in);
        }
    }

    private static String top(Map<String, Entry> tarball) {
        return tarball.keySet().iterator().next().split("/")[0] + "/";
    }

    private static Map<String, Entry> part(String name) throws IOException {
        try (ArArchiveInputStream parts = new ArArchiveInputStream(Files.newInputStream(built(".deb")))) {
            for (ArchiveEntry part = parts.getNextEntry(); part != null; part = parts.getNextEntry()) {
                if (part.getName().equals(name)) {
                    return tar(new ByteArrayInputStream(parts.readAllBytes()));
                }
            }
        }
        throw new IOException("the package has no " + name);
    }

    /** The files of an archive by name, without its folders. */
    private static Map<String, Entry> tar(InputStream compressed) throws IOException {
        Map<String, Entry> files = new TreeMap<>();
        try (TarArchiveInputStream in = new TarArchiveInputStream(new GZIPInputStream(compressed))) {
            for (TarArchiveEntry file = in.getNextEntry(); file != null; file = in.getNextEntry()) {
                if (!file.isDirectory()) {
                    String name = file.getName().replaceFirst("^\\./", "");
                    boolean small = file.getSize() < 1 << 20;
                    String text = small ? new String(in.readAllBytes(), StandardCharsets.UTF_8) : "";
                    files.put(name, new Entry(file.getMode() & 0777, file.getLinkName(), text));
                }
            }
        }
        return files;
    }

    private static Path built(String ending) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target"))) {
            TreeSet<Path> found = files.filter(file -> file.toString().endsWith(ending))
                    .collect(Collectors.toCollection(TreeSet::new));
            assertEquals(1, found.size(), "one package of this version: " + found);
            return found.first();
        }
    }
}
