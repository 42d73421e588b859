/** Prints tables, lists and streams, and notices when their reader has gone. */
@NullMarked
package dev.hearsay.agent.cli.output;

import org.jspecify.annotations.NullMarked;
