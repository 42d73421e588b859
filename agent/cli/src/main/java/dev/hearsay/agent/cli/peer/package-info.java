/** The command {@code peer}, which runs a GossipSub peer. */
@NullMarked
package dev.hearsay.agent.cli.peer;

import org.jspecify.annotations.NullMarked;
