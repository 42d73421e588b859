package dev.hearsay.net.host;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostNameTest {

    @Test
    void it_is_what_java_says_where_the_name_can_be_looked_up() throws UnknownHostException {
        String java;
        try {
            java = InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            System.err.println("SKIPPED: " + e.getMessage());
            Assumptions.abort("this host's name is in no DNS");
            return;
        }
        assertEquals(java, HostName.get());
    }

    @Test
    void the_kernels_file_and_the_command_say_the_same(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("hostname");
        Files.writeString(file, "db-1.example.org\n");

        assertEquals("db-1.example.org", HostName.ofKernel(file), "neither shortened nor completed");
        assertEquals("", HostName.ofKernel(directory.resolve("none")));
        assertEquals("db-1", HostName.said("echo", "db-1"));
        assertEquals("", HostName.said("false"));
        assertEquals("", HostName.said("no-such-command"));
    }
}
