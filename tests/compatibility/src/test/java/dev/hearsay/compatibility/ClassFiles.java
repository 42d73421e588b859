package dev.hearsay.compatibility;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Class files by their internal names, in folders and in jars. */
final class ClassFiles {
    private static final String END = ".class";

    private ClassFiles() {}

    /** Everything below a folder of compiled classes. */
    static Map<String, byte[]> in(Path folder) {
        Map<String, byte[]> classes = new TreeMap<>();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : (Iterable<Path>) files.filter(f -> f.toString().endsWith(END))::iterator) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                classes.put(name.substring(0, name.length() - END.length()), Files.readAllBytes(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the classes in " + folder + ": is the module built?", e);
        }
        return classes;
    }

    /** The content of a jar. */
    static Map<String, byte[]> unpack(byte[] jar) {
        Map<String, byte[]> classes = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(jar))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                classes.put(entry.getName().substring(0, entry.getName().length() - END.length()), zip.readAllBytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return classes;
    }

    /** A jar of these classes; the same classes always give the same bytes. */
    static byte[] pack(Map<String, byte[]> classes) {
        ByteArrayOutputStream jar = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(jar)) {
            zip.setLevel(9);
            for (Map.Entry<String, byte[]> each : new TreeMap<>(classes).entrySet()) {
                ZipEntry entry = new ZipEntry(each.getKey() + END);
                entry.setTimeLocal(java.time.LocalDateTime.of(2026, 1, 1, 0, 0));
                zip.putNextEntry(entry);
                zip.write(each.getValue());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return jar.toByteArray();
    }
}
