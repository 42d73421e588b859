package dev.hearsay.net.host;

import dev.hearsay.net.file.Uninterrupted;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/**
 * The name that the kernel has for this machine. {@link InetAddress#getLocalHost} returns the same one, but looks up its
 * address first: it fails where no DNS knows the name, and waits where DNS is slow.
 */
public final class HostName {
    private static final Path KERNEL = Path.of("/proc/sys/kernel/hostname");

    /** Longest wait for the command {@code hostname}, in seconds. */
    private static final int PATIENCE = 2;

    private HostName() {}

    /**
     * Returns the name, as {@code gethostname} returns it: neither shortened nor completed by a domain. Reads a file on
     * Linux and runs the command {@code hostname} elsewhere.
     *
     * @throws UnknownHostException if nothing on this machine tells
     */
    public static String get() throws UnknownHostException {
        String name = Uninterrupted.call(HostName::ofMachine);
        return name.isEmpty() ? InetAddress.getLocalHost().getHostName() : name;
    }

    private static String ofMachine() {
        String name = ofKernel(KERNEL);
        // Not COMPUTERNAME: Windows writes it in capitals and cuts it off at 15.
        return name.isEmpty() ? said("hostname") : name;
    }

    static String ofKernel(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            return "";
        }
    }

    /** Returns what the command prints; empty if it fails or takes too long. */
    static String said(String... command) {
        try {
            Process process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            try (InputStream out = process.getInputStream()) {
                process.getOutputStream().close();
                boolean ended = process.waitFor(PATIENCE, TimeUnit.SECONDS);
                return ended && process.exitValue() == 0
                        ? new String(out.readAllBytes(), StandardCharsets.UTF_8).strip()
                        : "";
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }
}
