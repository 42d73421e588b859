package dev.hearsay.node.callback;

/** Keeps one callback from an application that is still being built. It may open and close many times. Any thread. */
public interface Gate {
    Gate OPEN = new Gate() {
        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void whenOpen(Runnable action) {
            action.run();
        }
    };

    /** Returns whether the callback may run. Ask only if it is due. */
    boolean isOpen();

    /** Runs the action once, as soon as the gate is open: on this thread, or on the loop. */
    void whenOpen(Runnable action);
}
