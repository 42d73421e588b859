/**
 * The way into the table: writes become ranked entries, and the greater of two versions stays.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.state.merge;

import org.jspecify.annotations.NullMarked;
