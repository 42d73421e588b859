/**
 * Serf's queries: one member asks, and the matching members answer it directly.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.query;

import org.jspecify.annotations.NullMarked;
