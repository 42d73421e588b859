package dev.hearsay.node.callback;

import java.util.concurrent.Future;

/** Lets a driver save the wake-ups between its loop and a thread that waits for a {@link NodeFuture}. */
public interface WaitStrategy {
    /** Both threads go to sleep at once. */
    WaitStrategy SLEEP = new WaitStrategy() {};

    /** Runs on the waiting thread, and may keep it awake for some microseconds until the outcome is done. */
    default void beforeSleep(Future<?> outcome) {}

    /** Runs on the thread that has released a waiting thread, whose next command may follow at once. */
    default void afterRelease() {}
}
