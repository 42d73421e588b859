/**
 * Brings events and the outcomes of futures from the node's loop to the application.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.callback;

import org.jspecify.annotations.NullMarked;
