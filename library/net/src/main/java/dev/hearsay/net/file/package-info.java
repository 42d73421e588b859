/**
 * Helpers for files.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.net.file;

import org.jspecify.annotations.NullMarked;
