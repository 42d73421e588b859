package dev.hearsay.agent.dns;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Real programs, such as clients of DNS. A test is skipped if its program is not installed. */
public final class Programs {
    private Programs() {}

    public static String find(String name) {
        Optional<Path> found = Stream.concat(
                        Stream.of(System.getenv("PATH").split(File.pathSeparator)), Stream.of("/usr/sbin"))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(found.isPresent(), name + " is not installed");
        return found.orElseThrow().toString();
    }

    /** Returns what {@code dig} prints, with single spaces. */
    static String dig(InetSocketAddress server, String arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(find("dig"), "-r", "@" + server.getAddress().getHostAddress(), "-p", "" + server.getPort()));
        command.addAll(List.of(arguments.split(" ")));
        try (InputStream out =
                new ProcessBuilder(command).redirectErrorStream(true).start().getInputStream()) {
            return new String(out.readAllBytes(), UTF_8)
                    .replaceAll("[ \t]+", " ")
                    .strip();
        }
    }
}
