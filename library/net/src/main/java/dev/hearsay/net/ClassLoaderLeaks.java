package dev.hearsay.net;

import io.netty.buffer.ByteBufAllocator;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.runtime.ObjectMethods;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets an application server unload an application. Netty and the JDK would otherwise keep references to its class
 * loader.
 */
final class ClassLoaderLeaks {
    /** Netty's own setting. */
    private static final String FLIGHT_RECORDER = "io.netty.jfr.enabled";

    private static final Logger log = LoggerFactory.getLogger(ClassLoaderLeaks.class);

    private ClassLoaderLeaks() {}

    /**
     * Returns whether Netty can be unloaded at all. It cannot if the JVM's own class loaders have loaded it, as in most
     * programs.
     */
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

    /**
     * Clears a cache of JDK 17, which remembers the types that records last compared and hashed. Call it after the last
     * use of records.
     */
    static void finish() {
        if (possible()) {
            try {
                MethodHandles.Lookup lookup = MethodHandles.lookup();
                MethodHandle part = lookup.findVirtual(String.class, "strip", MethodType.methodType(String.class));
                ObjectMethods.bootstrap(lookup, "equals", MethodHandle.class, String.class, "part", part);
                ObjectMethods.bootstrap(lookup, "hashCode", MethodHandle.class, String.class, "part", part);
            } catch (Throwable e) {
                log.debug("the JDK may remember the type of a record", e);
            }
        }
    }
}
