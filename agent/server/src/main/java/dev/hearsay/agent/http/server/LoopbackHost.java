package dev.hearsay.agent.http.server;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.regex.Pattern;

/** Tells whether a {@code Host} header names loopback. It looks no name up: a web page can point its own at 127.0.0.1. */
public final class LoopbackHost {
    /** What a {@code Host} must look like to be read as an address. */
    private static final Pattern ADDRESS = Pattern.compile("\\[[0-9a-fA-F:.]+]|127(\\.[0-9]{1,3}){3}");

    private static final Pattern PORT = Pattern.compile(":[0-9]{1,5}$");

    private LoopbackHost() {}

    public static boolean matches(String header) {
        String name = PORT.matcher(header).replaceFirst("").toLowerCase(Locale.ROOT);
        if (name.equals("localhost")) {
            return true;
        }
        if (!ADDRESS.matcher(name).matches()) {
            return false;
        }
        try {
            return InetAddress.getByName(name).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return false;
        }
    }
}
