package dev.hearsay.net.dns;

import io.netty.channel.EventLoop;
import java.nio.file.Path;

/** Look-ups with a test's own resolv.conf. */
public final class Lookups {
    private Lookups() {}

    public static DnsLookup of(EventLoop loop, Path resolvConf) {
        return new DnsLookup(loop, resolvConf, false);
    }
}
