/**
 * Stops a member, so that the member finishes or hands on whatever it has accepted. {@code NodeShutdown} translates the
 * API's calls, and {@code Sequence} runs the table of {@code Stages} by the deadlines of the {@code Plan},
 * on the clock of the {@code Timeline}. {@code Succession} decides what becomes of the data.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.shutdown;

import org.jspecify.annotations.NullMarked;
