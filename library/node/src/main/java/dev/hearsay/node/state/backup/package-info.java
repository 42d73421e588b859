/**
 * The backup format, and the passes of an import.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.state.backup;

import org.jspecify.annotations.NullMarked;
