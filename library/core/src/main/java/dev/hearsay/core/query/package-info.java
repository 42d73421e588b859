/**
 * Serf's queries: one member asks, those that are meant answer straight to it.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.core.query;

import org.jspecify.annotations.NullMarked;
