/**
 * The pool's time, and the collection of tombstones by their age. The order of writes depends on neither.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.state.time;

import org.jspecify.annotations.NullMarked;
