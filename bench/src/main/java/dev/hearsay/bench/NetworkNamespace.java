package dev.hearsay.bench;

import java.util.ArrayList;
import java.util.List;

/** Gives a process a network of its own, with loopback only. It needs {@code ip} and the right to run {@code unshare -rn}. */
public final class NetworkNamespace {
    private NetworkNamespace() {}

    /** Returns the start of a command, to which the caller adds a program. The shell commands in {@code setup} run first. */
    public static List<String> command(String... setup) {
        String script =
                "set -e; PATH=$PATH:/usr/sbin; ip link set lo up\n" + String.join("\n", setup) + "\nexec \"$@\"";
        return new ArrayList<>(List.of("unshare", "-rn", "sh", "-c", script, "sh"));
    }
}
