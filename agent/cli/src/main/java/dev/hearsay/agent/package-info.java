/** The entry point of {@code hearsay.jar}. Start scripts name {@link dev.hearsay.agent.Main}, so it shares the server's package. */
@NullMarked
package dev.hearsay.agent;

import org.jspecify.annotations.NullMarked;
