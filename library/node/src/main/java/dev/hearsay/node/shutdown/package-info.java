/**
 * Stops a member, so that the member finishes or hands on whatever it has accepted. {@code Steps} lists what a shutdown
 * does, {@code Sequence} runs that list, and {@code NodeShutdown} translates the API's calls.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.shutdown;

import org.jspecify.annotations.NullMarked;
