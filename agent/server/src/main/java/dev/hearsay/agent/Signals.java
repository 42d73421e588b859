package dev.hearsay.agent;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Installs signal handlers. INT and TERM stop an agent, HUP reloads its configuration, and USR1 logs its counters.
 *
 * <p>Only {@code sun.misc.Signal} tells signals apart: a shutdown hook can neither do that nor choose the exit code. It is called
 * by reflection, because the compiler's warning about it cannot be suppressed. If the JVM lacks it or runs with {@code -Xrs}, a
 * signal simply ends the process.
 */
public final class Signals {
    private Signals() {}

    /** Calls the handler with "interrupt" for INT and "terminated" for TERM, on a thread of the JVM. */
    public static void listen(Consumer<String> handler) {
        on("INT", () -> handler.accept("interrupt"));
        on("TERM", () -> handler.accept("terminated"));
    }

    /**
     * Runs the action for each signal of this name, such as {@code INT}, on a thread of the JVM.
     *
     * @return false if the JVM cannot hear the signal, as when the process was started with that signal ignored
     */
    public static boolean on(String name, Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Object proxy =
                    Proxy.newProxyInstance(handler.getClassLoader(), new Class<?>[] {handler}, (self, method, args) -> {
                        if (method.getName().equals("handle")) {
                            action.run();
                        }
                        return null;
                    });
            Object former = signal.getMethod("handle", signal, handler)
                    .invoke(null, signal.getConstructor(String.class).newInstance(name), proxy);
            return !handler.getField("SIG_IGN").get(null).equals(former);
        } catch (ReflectiveOperationException e) {
            Throwable why = e instanceof InvocationTargetException ? e.getCause() : e;
            // A short command has no other reason to load the logging library.
            LoggerFactory.getLogger(Signals.class).debug("cannot hear the signal {}", name, why);
            return false;
        }
    }
}
