package dev.hearsay.node.partition;

/**
 * One call of the application for a partition.
 *
 * @param otherwise runs instead of the action if the call is withdrawn, or the executor is shut down
 */
record PartitionCall(Kind kind, int partition, Runnable action, Runnable otherwise) {
    enum Kind {
        LOAD("onAcquire"),
        REQUEST("onRequest"),
        RELEASE("onRelease");

        private final String callback;

        Kind(String callback) {
            this.callback = callback;
        }
    }

    @Override
    public String toString() {
        return kind.callback + " of partition " + partition;
    }
}
