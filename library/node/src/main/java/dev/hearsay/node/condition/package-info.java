/**
 * Derives conditions from membership, and reports a node's conditions and settings to other members.
 *
 * <p><b>Internal:</b> it may change in any release.
 */
@NullMarked
package dev.hearsay.node.condition;

import org.jspecify.annotations.NullMarked;
