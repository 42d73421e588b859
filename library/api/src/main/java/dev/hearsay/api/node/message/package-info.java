/**
 * Links between members, and requests over them. Drivers supply only a {@link dev.hearsay.api.node.message.Connection}.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.api.node.message;

import org.jspecify.annotations.NullMarked;
