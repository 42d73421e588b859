/**
 * The task board that assistants share: tasks, claims, messages and notes. Begin with {@link dev.hearsay.agent.tasks.Board}.
 * It uses only the library's public API, and takes its thread, clock and randomness from its caller, so it also runs in
 * virtual time.
 */
@NullMarked
package dev.hearsay.agent.tasks;

import org.jspecify.annotations.NullMarked;
