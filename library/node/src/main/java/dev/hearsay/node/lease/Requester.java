package dev.hearsay.node.lease;

/** Hears the outcome of a request, on the loop. */
interface Requester {
    void onGranted(Handle handle);

    void onFailed(RuntimeException failure);

    default void onTaken() {}

    /** The handle has ended, and the application has not closed it. */
    default void onLost() {}
}
