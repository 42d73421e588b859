package dev.hearsay.sim;

import dev.hearsay.core.Node;
import dev.hearsay.core.Outbox;

/** An application's call to its node. */
@FunctionalInterface
public interface Command {
    /**
     * Runs the command on the node.
     *
     * @param node the machine's node
     * @param now its clock
     * @param out to be passed on
     */
    void on(Node node, long now, Outbox out);
}
