package dev.hearsay.net;

import io.netty.buffer.ByteBufAllocator;
import java.util.function.Supplier;

/** Lets an application server unload an application. Netty would otherwise keep a reference to its class loader. */
final class ClassLoaderLeaks {
    /** Netty's own setting. */
    private static final String FLIGHT_RECORDER = "io.netty.jfr.enabled";

    private ClassLoaderLeaks() {}

    /**
     * Returns whether Netty can be unloaded at all. It cannot if the JVM's own class loaders have loaded it, as in most
     * programs.
     */
    @SuppressWarnings("ReferenceEquality")
    private static boolean possible() {
        ClassLoader loader = ByteBufAllocator.class.getClassLoader();
        ClassLoader lasting = ClassLoader.getSystemClassLoader();
        while (lasting != null && lasting != loader) {
            lasting = lasting.getParent();
        }
        return lasting == null;
    }

    /**
     * Runs the first use of Netty, without its flight recorder events: its allocators would register a listener that
     * cannot be removed. Set {@value #FLIGHT_RECORDER} to true to keep the events.
     */
    static synchronized <T> T prepare(Supplier<T> first) {
        boolean unheard = possible() && System.getProperty(FLIGHT_RECORDER) == null;
        if (unheard) {
            System.setProperty(FLIGHT_RECORDER, "false");
        }
        try {
            return first.get();
        } finally {
            if (unheard) {
                System.clearProperty(FLIGHT_RECORDER);
            }
        }
    }
}
