/**
 * The table that holds one version of each entry, with its indexes.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.state.table;

import org.jspecify.annotations.NullMarked;
