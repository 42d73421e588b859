package dev.hearsay.libp2p;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Prepares other people's programs, which run only where they can reach nothing but loopback. */
final class Programs {
    private Programs() {}

    /** Returns a builder whose program logs its errors to {@code target/NAME.log}, or skips the test. */
    static ProcessBuilder command(String name, String... command) throws IOException {
        assumeTrue(
                NetworkInterface.networkInterfaces()
                        .flatMap(NetworkInterface::inetAddresses)
                        .allMatch(ip -> ip.isLoopbackAddress()),
                "not in a network namespace with loopback only: that needs unshare and ip");
        assumeTrue(
                Stream.of(System.getenv("PATH").split(File.pathSeparator))
                        .anyMatch(folder -> Files.isExecutable(Path.of(folder, command[0]))),
                command[0] + " is not on the PATH");
        return new ProcessBuilder(command).redirectError(new File("target", name + ".log"));
    }
}
