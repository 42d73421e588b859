package dev.hearsay.net;

import dev.hearsay.core.Node;
import dev.hearsay.node.NodeCluster;
import dev.hearsay.node.state.NodeSharedState;
import dev.hearsay.wire.PacketCodec;
import dev.hearsay.wire.StreamCodec;
import io.netty.channel.DefaultChannelPipeline;
import io.netty.channel.SingleThreadEventLoop;
import io.netty.util.concurrent.DefaultPromise;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Set;

/**
 * Loads the classes that every node consists of on a second processor, while the thread that starts the first node is
 * busy with logging and sockets. It runs no static initializer of ours or Netty's, so it neither logs nor waits for one.
 */
final class ClassPreloader implements Runnable {
    private final Set<Class<?>> seen = new HashSet<>();

    private ClassPreloader() {}

    /** Returns the thread, which ends by itself. With one processor it is never started. */
    static Thread start() {
        Thread thread = new Thread(null, new ClassPreloader(), "hearsay-preload", 0, false);
        thread.setDaemon(true);
        // The thread's object may outlive the application that calls.
        thread.setContextClassLoader(null);
        if (Runtime.getRuntime().availableProcessors() > 1) {
            thread.start();
        }
        return thread;
    }

    @Override
    public void run() {
        try {
            link(Node.class);
            link(NodeCluster.class);
            link(NodeSharedState.class);
            link(PacketCodec.class);
            link(StreamCodec.class);
            link(SingleThreadEventLoop.class);
            link(GlobalEventExecutor.class);
            link(DefaultPromise.class);
            link(DefaultChannelPipeline.class);
            // This loads the JDK's management classes.
            var unused = new GcTime();
        } catch (RuntimeException | LinkageError ignored) {
            // If the node needs that class, its own start fails with the same reason.
        }
    }

    /** Links a class, which asking for its fields does, and then those of its fixed parts. */
    private void link(Class<?> type) {
        if (type.getClassLoader() != null && seen.add(type)) {
            for (Field field : type.getDeclaredFields()) {
                if (Modifier.isFinal(field.getModifiers()) && !Modifier.isStatic(field.getModifiers())) {
                    link(field.getType());
                }
            }
        }
    }
}
