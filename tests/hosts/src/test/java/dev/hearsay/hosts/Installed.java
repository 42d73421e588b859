package dev.hearsay.hosts;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Skips a test, loudly, where the program that it meets is missing. */
final class Installed {
    private Installed() {}

    /**
     * Returns only if it is there.
     *
     * @param file a program on the path, or an absolute path
     * @param source where to get it
     */
    static void require(String file, String source) {
        if (Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .noneMatch(folder -> Files.exists(Path.of(folder).resolve(file)))) {
            String why = file + " is not installed (" + source + ")";
            System.err.println(
                    "\n*** SKIPPED: " + why + ". That it works with Hearsay is NOT proven by this build. ***\n");
            abort(why);
        }
    }
}
