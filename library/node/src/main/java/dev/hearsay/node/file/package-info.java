/**
 * Writes files so that they survive a crash.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.file;

import org.jspecify.annotations.NullMarked;
