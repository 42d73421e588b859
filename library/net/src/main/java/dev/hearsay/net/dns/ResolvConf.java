package dev.hearsay.net.dns;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * What {@code /etc/resolv.conf} says about short names (resolv.conf(5)); Netty reads it once in the life of a JVM.
 *
 * @param search the domains in which a short name is sought, in that order
 * @param ndots a name with fewer dots is short
 */
record ResolvConf(List<String> search, int ndots) {
    private static final String NDOTS = "ndots:";

    /** The limit in resolv.conf(5). */
    private static final int MAX_NDOTS = 15;

    /** Reads the file. The last line of a kind counts, as with the system's resolver. */
    static ResolvConf read(Path file) throws IOException {
        List<String> search = List.of();
        int ndots = 1;
        for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
            String[] words = line.strip().split("\\s+");
            List<String> rest = Arrays.asList(words).subList(1, words.length);
            if (words[0].equals("search")) {
                search = List.copyOf(rest);
            } else if (words[0].equals("domain")) {
                search = List.copyOf(rest.subList(0, Math.min(1, rest.size())));
            } else if (words[0].equals("options")) {
                for (String option : rest) {
                    ndots = option.matches(NDOTS + "\\d{1,4}")
                            ? Math.min(MAX_NDOTS, Integer.parseInt(option.substring(NDOTS.length())))
                            : ndots;
                }
            }
        }
        return new ResolvConf(search, ndots);
    }
}
