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
 * An application server unloads an application by forgetting its class loader. This keeps the JVM from holding on to it where Netty and
 * the JDK would have it do so.
 */
final class ClassLoaderLeaks {
    /** Netty's own setting. */
    private static final String FLIGHT_RECORDER = "io.netty.jfr.enabled";

    private static final Logger log = LoggerFactory.getLogger(ClassLoaderLeaks.class);

    private ClassLoaderLeaks() {}

    /** Whether Netty may ever be unloaded: not if the JVM's own class loaders have it, as in most programs. */
    private static boolean possible() {
        ClassLoader loader = ByteBufAllocator.class.getClassLoader();
        ClassLoader lasting = ClassLoader.getSystemClassLoader();
        while (lasting != null && lasting != loader) {
            lasting = lasting.getParent();
        }
        return lasting == null;
    }

    /**
     * Makes the first thing of Netty's. Its allocators would hang a listener on the JVM's flight recorder and could not take it back. Whoever
     * wants their events all the same sets {@value #FLIGHT_RECORDER} to true.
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

    /** After the last use of records: JDK 17 remembers of which types those were that it compared and hashed last. They are String now. */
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
